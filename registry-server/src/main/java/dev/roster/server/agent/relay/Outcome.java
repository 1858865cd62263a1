package dev.roster.server.agent.relay;

/** Who has answered a request, as the metrics count it. */
enum Outcome {
    /** A server, whatever it has said. */
    PASSED,
    /** The cache. */
    STALE,
    /** The agent, with a problem. */
    REFUSED
}
