package dev.roster.server.agent;

import java.util.List;

/** A part of the agent that may be unable to do its work, and goes on trying. */
@FunctionalInterface
public interface FailureSource {
    /** Returns what is wrong now, each in words for the operator. Any thread may ask. */
    List<String> troubles();
}
