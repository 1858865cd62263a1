package dev.roster.server.store.state;

import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Command;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.CommandResult.Compacted;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.LeasesRevoked;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.io.DataInput;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The state machine: versioned keys, leases and a bounded history.
 *
 * <p>A command is fully validated before it writes, so a rejected one changes nothing. A healthy replica throws only
 * {@link StoreException}; after any other exception the engine must stop using it.
 */
final class KeySpace implements StateMachine {
    private final HistoryLimits limits;
    private final List<ApplyListener> listeners = new CopyOnWriteArrayList<>();
    private volatile Contents contents;
    private volatile LeaseEnds leaseEnds = new LeaseEnds(Revision.ZERO);

    KeySpace() {
        this(HistoryLimits.DEFAULT);
    }

    KeySpace(HistoryLimits limits) {
        this.limits = limits;
        this.contents = new Contents(limits, Revision.ZERO);
    }

    @Override
    public CommandResult apply(Instant time, Command command) {
        CommandResult result;
        try {
            result = switch (command) {
                case Txn txn -> TxnRun.run(contents, txn);
                case GrantLease grant -> grant(grant);
                case RevokeLeases revoke -> revoke(revoke.ids());
                case ExpireLeases expire -> expire(expire);
                case Compact compact -> compact(compact);
                case Restore restore -> restore(restore);
                case CommitParts commit -> PartsRun.run(contents, commit);
                case RaiseDataVersion raise -> raise(raise);
            };
        } catch (StoreException refused) {
            tell(command, null);
            throw refused;
        }
        contents.keepWithinLimits();
        contents.prune();
        tell(command, result);
        return result;
    }

    private LeaseGranted grant(GrantLease command) {
        new RevisionWriter(contents).grant(command);
        return new LeaseGranted(command.id(), command.ttl(), contents.revision());
    }

    private LeasesRevoked expire(ExpireLeases command) {
        if (command.term() < contents.judgingTerm()) {
            return new LeasesRevoked(List.of(), contents.revision());
        }
        contents.judgeIn(command.term());
        return revoke(command.ids());
    }

    private LeasesRevoked revoke(List<LeaseId> ids) {
        Set<LeaseId> revoked = new LinkedHashSet<>();
        RevisionWriter writer = new RevisionWriter(contents);
        for (LeaseId id : ids) {
            LeaseTable.Holding holding = contents.leases.find(id);
            if (holding != null) {
                if (holding.size() > 0) {
                    leaseEnds.add(contents.revision().value() + 1);
                }
                writer.revoke(holding);
                revoked.add(id);
            }
        }
        return new LeasesRevoked(List.copyOf(revoked), writer.publish());
    }

    private Compacted compact(Compact command) {
        Revision present = contents.revision();
        if (command.revision().isAfter(present)) {
            throw new RevisionAheadException(present);
        }
        if (!command.revision().isAfter(contents.oldest())) {
            throw new RevisionCompactedException(contents.oldest());
        }
        contents.compact(command.revision());
        return new Compacted(present);
    }

    private TxnResult raise(RaiseDataVersion command) {
        contents.agreeOn(command.version());
        return new TxnResult(true, List.of(), contents.revision());
    }

    private Restored restore(Restore command) {
        RestoreRun.Replacement replacement = RestoreRun.run(contents, command, limits);
        leaseEnds = new LeaseEnds(replacement.contents().revision());
        contents = replacement.contents();
        return new Restored(replacement.backup(), replacement.contents().revision());
    }

    private void tell(@Nullable Command command, @Nullable CommandResult result) {
        for (ApplyListener listener : listeners) {
            listener.applied(command, result);
        }
    }

    @Override
    public ReadView view() {
        Contents now = contents;
        return new RevisionView(now, now.revision());
    }

    @Override
    public ReadView viewAt(Revision revision) {
        Contents now = contents;
        Revision present = now.revision();
        if (revision.isAfter(present)) {
            throw new RevisionAheadException(present);
        }
        now.checkKept(revision);
        return new RevisionView(now, revision);
    }

    @Override
    public Revision readChanges(Revision after, int most, RangeSet ranges, ChangeSink sink) {
        Contents now = contents;
        long present = now.revision().value();
        now.checkKept(after);
        long end = Math.min(present, after.value() + most);
        if (end <= after.value()) {
            return after;
        }
        return new Revision(new ChangeReader(now, ranges, sink).read(after.value(), end));
    }

    @Override
    public Revision skipUnchanged(Revision after, RangeSet ranges) {
        return ChangeReader.skipUnchanged(contents, ranges, after);
    }

    @Override
    public RevisionCause causeOf(Revision revision) {
        return leaseEnds.causeOf(revision);
    }

    @Override
    public Optional<Lease> findLease(LeaseId id) {
        LeaseTable.Holding holding = contents.leases.find(id);
        return holding == null ? Optional.empty() : Optional.of(holding.lease);
    }

    @Override
    public boolean isPunctual(LeaseId id) {
        LeaseTable.Holding holding = contents.leases.find(id);
        return holding != null && holding.punctual;
    }

    @Override
    public int keyCount(LeaseId id) {
        LeaseTable.Holding holding = contents.leases.find(id);
        return holding == null ? 0 : holding.size();
    }

    @Override
    public int instanceCount(LeaseId id) {
        LeaseTable.Holding holding = contents.leases.find(id);
        return holding == null ? 0 : holding.instances();
    }

    @Override
    public int leaseWeight() {
        return contents.leases.weight();
    }

    @Override
    public Iterator<LeaseId> leaseIds() {
        return contents.leases.ids();
    }

    @Override
    public List<Key> keysOf(LeaseId id) {
        LeaseTable.Holding holding = contents.leases.find(id);
        return holding == null ? List.of() : holding.keys();
    }

    @Override
    public List<Lease> leases() {
        return contents.leases.all();
    }

    @Override
    public long bytes() {
        return contents.bytes();
    }

    @Override
    public long judgingTerm() {
        return contents.judgingTerm();
    }

    @Override
    public DataVersion dataVersion() {
        return contents.dataVersion();
    }

    @Override
    public void addListener(ApplyListener listener) {
        listeners.add(listener);
    }

    @Override
    public StateImage image() {
        KeySpaceImage image = new KeySpaceImage(contents);
        contents.pin(image);
        return image;
    }

    @Override
    public void forgetHistory() {
        contents.forgetHistory();
    }

    @Override
    public void restore(DataInput input) throws IOException {
        Contents restored = KeySpaceImageReader.read(input, limits, contents);
        leaseEnds = new LeaseEnds(restored.revision());
        contents = restored;
        tell(null, null);
    }
}
