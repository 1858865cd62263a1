package dev.roster.server.store.state;

import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import java.io.DataInput;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** A state machine that does nothing but note the times of commands; fails if the list cannot be changed. */
final class TimeRecorder implements StateMachine {
    private final StateMachine empty = StateMachine.empty();
    private final List<Instant> times;

    TimeRecorder(List<Instant> times) {
        this.times = times;
    }

    @Override
    public CommandResult apply(Instant time, Command command) {
        times.add(time);
        return new TxnResult(true, List.of(), Revision.ZERO);
    }

    @Override
    public ReadView view() {
        return empty.view();
    }

    @Override
    public ReadView viewAt(Revision revision) {
        return empty.viewAt(revision);
    }

    @Override
    public Revision readChanges(Revision after, int most, RangeSet ranges, ChangeSink sink) {
        return empty.readChanges(after, most, ranges, sink);
    }

    @Override
    public Revision skipUnchanged(Revision after, RangeSet ranges) {
        return empty.skipUnchanged(after, ranges);
    }

    @Override
    public RevisionCause causeOf(Revision revision) {
        return empty.causeOf(revision);
    }

    @Override
    public Optional<Lease> findLease(LeaseId id) {
        return empty.findLease(id);
    }

    @Override
    public boolean isPunctual(LeaseId id) {
        return empty.isPunctual(id);
    }

    @Override
    public int keyCount(LeaseId id) {
        return empty.keyCount(id);
    }

    @Override
    public int instanceCount(LeaseId id) {
        return empty.instanceCount(id);
    }

    @Override
    public int leaseWeight() {
        return empty.leaseWeight();
    }

    @Override
    public Iterator<LeaseId> leaseIds() {
        return empty.leaseIds();
    }

    @Override
    public List<Key> keysOf(LeaseId id) {
        return empty.keysOf(id);
    }

    @Override
    public List<Lease> leases() {
        return empty.leases();
    }

    @Override
    public long bytes() {
        return empty.bytes();
    }

    @Override
    public long judgingTerm() {
        return empty.judgingTerm();
    }

    @Override
    public DataVersion dataVersion() {
        return empty.dataVersion();
    }

    @Override
    public void addListener(ApplyListener listener) {
        empty.addListener(listener);
    }

    @Override
    public StateImage image() {
        return empty.image();
    }

    @Override
    public void forgetHistory() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void restore(DataInput input) {
        throw new UnsupportedOperationException();
    }
}
