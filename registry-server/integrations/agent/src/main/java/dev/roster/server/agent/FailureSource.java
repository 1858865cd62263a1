package dev.roster.server.agent;

import java.util.List;

/** A component of the agent that can fail and keeps retrying. */
@FunctionalInterface
public interface FailureSource {
    /** Returns the current problems as messages for the operator. Thread-safe. */
    List<String> troubles();
}
