package dev.roster.server.cli;

import dev.roster.server.cli.OperatorCommand.Refused;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes one server show what another has. It compares the two anew each time, so it can be stopped and started at any moment. */
interface Mirror {

    /** Reads both, and returns what is to be done. Changes nothing. */
    List<Step> plan() throws Refused;

    /** Keeps what was copied from expiring. */
    default void renew() throws Refused {}

    /**
     * A difference between the two.
     *
     * @param text for people
     * @param change null if the difference is left as it is
     */
    record Step(String text, @Nullable Change change) {}

    /** A write to a server. */
    @FunctionalInterface
    interface Change {
        void make() throws Refused;
    }
}
