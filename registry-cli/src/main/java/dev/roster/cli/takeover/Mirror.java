package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Synchronizes one server from another. Each round compares both from scratch, so it can be restarted at any time. */
interface Mirror {

    /** Reads both, and returns what is to be done. Changes nothing. */
    List<Step> plan() throws Refused;

    /** Keeps what was copied from expiring. */
    default void renew() throws Refused {}

    /**
     * A difference between the two.
     *
     * @param text for display
     * @param change null if the difference is left as it is
     */
    record Step(String text, @Nullable Change change) {}

    /** A write to a server. */
    @FunctionalInterface
    interface Change {
        void make() throws Refused;
    }
}
