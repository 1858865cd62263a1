package dev.roster.server.store.raft.disk;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.state.ApplyListener;
import dev.roster.server.store.state.StateMachine;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Stops the member when the others have agreed on a data version that it does not support. A supported one is recorded
 * in its directory before any data of that version is written, so that an older program does not even open it.
 */
public final class VersionGuard implements ApplyListener {

    private final StateMachine replica;
    private final DataVersion known;
    private final MemberDirectory directory;
    private final FatalHandler fatal;
    private DataVersion noted = DataVersion.FIRST;

    public VersionGuard(StateMachine replica, DataVersion known, MemberDirectory directory, FatalHandler fatal) {
        this.replica = replica;
        this.known = known;
        this.directory = directory;
        this.fatal = fatal;
    }

    @Override
    public void applied(@Nullable Command command, @Nullable CommandResult result) {
        DataVersion agreed = replica.dataVersion();
        if (agreed.equals(noted)) {
            return;
        }
        noted = agreed;
        if (agreed.isAfter(known)) {
            fatal.fatal("The members have agreed on data version " + agreed + ", and this program knows " + known
                    + " at most. Nothing was changed: start the version that the other members run.",
                    new IllegalStateException("data version " + agreed));
            return;
        }
        try {
            directory.note(agreed);
        } catch (UncheckedIOException e) {
            fatal.fatal("What this member has to remember could not be written. Check the disk, then start again.", e);
        }
    }
}
