package dev.roster.server.store.state;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import org.jspecify.annotations.Nullable;

/** Notified on the apply thread when the replica has changed. Must return immediately and must not throw. */
@FunctionalInterface
public interface ApplyListener {

    /**
     * Called after a command was applied, and after a snapshot was restored.
     *
     * @param command the command, null after a restore
     * @param result its result, null after a restore or when it was rejected
     */
    void applied(@Nullable Command command, @Nullable CommandResult result);
}
