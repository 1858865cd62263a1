package dev.roster.server.agent.relay;

/** The source of a response, for metrics. */
enum Outcome {
    /** A server, with any status. */
    PASSED,
    /** The cache. */
    STALE,
    /** The agent, which sends the write later. */
    QUEUED,
    /** The agent, with an error. */
    REFUSED
}
