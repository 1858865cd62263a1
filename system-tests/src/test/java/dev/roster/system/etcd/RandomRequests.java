package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.roster.etcd.CompactionRequest;
import dev.roster.etcd.Comparison;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.LeaseGrantRequest;
import dev.roster.etcd.LeaseRef;
import dev.roster.etcd.LeaseTimeToLiveRequest;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.etcd.WatchCreateRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws requests, wrong ones too, in etcd's revisions. Keys, values and leases are few, so that requests meet each other. What it
 * avoids because Roster differs on purpose is listed in the package {@code protocol.etcd.v3}.
 */
final class RandomRequests {

    /** As the end of a range: no end. As a key: the least of all. */
    static final ByteString ZERO = bytes("\0");

    static final List<Long> LEASES = List.of(1L, 2L, 8001L, Long.MAX_VALUE);

    /** Twelve: of more, etcd sorts those that are equal by the order asked for in no particular way. */
    private static final List<ByteString> KEYS = Stream
            .of("\0", "/", "a", "a\0", "a/", "a/b", "a0", "b", "\177", "\200", "\377", "\377\377")
            .map(RandomRequests::bytes).toList();

    private static final List<ByteString> VALUES = Stream.of("", "\0", "1", "10", "2", "\377", "long".repeat(40))
            .map(RandomRequests::bytes).toList();

    private static final int MAX_DEPTH = 2;

    private final RandomGenerator random;
    private final Revisions revisions;

    RandomRequests(RandomGenerator random, Revisions revisions) {
        this.random = random;
        this.revisions = revisions;
    }

    PutRequest put() {
        boolean keepsValue = oneIn(12);
        boolean keepsLease = oneIn(12);
        return PutRequest.newBuilder().setKey(key()).setPrevKv(oneIn(2)).setIgnoreValue(keepsValue)
                .setIgnoreLease(keepsLease).setValue(keepsValue && !oneIn(10) ? ByteString.EMPTY : any(VALUES))
                .setLease(oneIn(keepsLease ? 10 : 4) ? any(LEASES) : 0).build();
    }

    RangeRequest range() {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(key());
        range.setRangeEnd(oneIn(4) ? ByteString.EMPTY : end(range.getKey()))
                .setLimit(oneIn(2) ? random.nextInt(-1, 5) : 0)
                .setRevision(revisionOneIn(5)).setSerializable(oneIn(4)).setKeysOnly(oneIn(6)).setCountOnly(oneIn(10))
                .setMinModRevision(revisionOneIn(12)).setMaxModRevision(revisionOneIn(12))
                .setMinCreateRevision(revisionOneIn(12)).setMaxCreateRevision(revisionOneIn(12));
        if (oneIn(2)) {
            // With a limit and no order, etcd sorts only the first keys.
            range.setSortOrderValue(random.nextInt(range.getLimit() > 0 ? 1 : 0, 3))
                    .setSortTargetValue(random.nextInt(5));
        }
        return range.build();
    }

    DeleteRangeRequest delete() {
        ByteString key = key();
        return DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(oneIn(4) ? end(key) : ByteString.EMPTY)
                .setPrevKv(oneIn(2)).build();
    }

    TxnRequest txn() {
        return txn(0);
    }

    private TxnRequest txn(int depth) {
        return TxnRequest.newBuilder().addAllCompare(upTo(2, this::comparison))
                .addAllSuccess(branch(4 - depth, depth)).addAllFailure(branch(2, depth))
                .build();
    }

    CompactionRequest compaction() {
        return CompactionRequest.newBuilder().setRevision(revision()).setPhysical(oneIn(4)).build();
    }

    /** No lease runs out during a sequence: the two servers would not agree on the moment. */
    LeaseGrantRequest grant() {
        return LeaseGrantRequest.newBuilder().setID(any(LEASES)).setTTL(random.nextInt(3600, 7200)).build();
    }

    LeaseRef lease() {
        return LeaseRef.newBuilder().setID(any(LEASES)).build();
    }

    LeaseTimeToLiveRequest timeToLive() {
        return LeaseTimeToLiveRequest.newBuilder().setID(any(LEASES)).setKeys(!oneIn(4)).build();
    }

    /**
     * Never starts at the very revision of the last compaction, of which etcd 3.4 loses the deletions. One that starts before it
     * chooses no id, since etcd keeps that id taken after it has canceled the watch.
     */
    WatchCreateRequest watch(long compacted) {
        ByteString key = any(KEYS);
        long start = oneIn(8) ? revisions.latest() + 1 : Math.max(0, revisionOneIn(2));
        return WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(oneIn(3) ? ByteString.EMPTY : end(key))
                .setStartRevision(start == compacted ? start + 1 : start).setPrevKv(oneIn(2)).setFragment(oneIn(8))
                .setWatchId(oneIn(6) && (start == 0 || start >= compacted) ? random.nextInt(1_000_000, 1_000_003) : 0)
                .addAllFiltersValue(upTo(oneIn(3) ? 2 : 0, () -> random.nextInt(2))).build();
    }

    private Comparison comparison() {
        ByteString key = key();
        Comparison.Builder comparison = Comparison.newBuilder().setKey(key).setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5)).setRangeEnd(oneIn(5) ? end(key) : ByteString.EMPTY);
        // Now and then the operand is not that of the target.
        return (switch (oneIn(20) ? random.nextInt(5) : comparison.getTargetValue()) {
            case Comparison.Target.VERSION_VALUE -> comparison.setVersion(random.nextInt(-1, 4));
            case Comparison.Target.CREATE_VALUE -> comparison.setCreateRevision(revisionOneIn(2));
            case Comparison.Target.MOD_VALUE -> comparison.setModRevision(revisionOneIn(2));
            case Comparison.Target.VALUE_VALUE -> comparison.setValue(any(VALUES));
            default -> comparison.setLease(oneIn(2) ? any(LEASES) : 0);
        }).build();
    }

    /** Has one transaction at most: etcd overlooks that a second one deletes what the first one puts. */
    private List<RequestOp> branch(int most, int depth) {
        List<RequestOp> branch = new ArrayList<>();
        for (int left = random.nextInt(most + 1); left > 0; left--) {
            branch.add(operation(branch.stream().anyMatch(RequestOp::hasRequestTxn) ? MAX_DEPTH : depth));
        }
        return branch;
    }

    private RequestOp operation(int depth) {
        RequestOp.Builder operation = RequestOp.newBuilder();
        return (switch (random.nextInt(depth < MAX_DEPTH ? 9 : 8)) {
            case 0, 1, 2, 3 -> operation.setRequestPut(put());
            case 4, 5, 6 -> operation.setRequestRange(notNegative(range()));
            case 7 -> operation.setRequestDeleteRange(withEnd(delete()));
            default -> operation.setRequestTxn(txn(depth + 1));
        }).build();
    }

    /** etcd takes a negative revision for the present one, but in a transaction for a compacted one. */
    private static RangeRequest notNegative(RangeRequest range) {
        return range.toBuilder().setRevision(Math.max(0, range.getRevision())).build();
    }

    /** etcd's search for keys that a transaction writes twice overlooks deletions without an end. */
    private static DeleteRangeRequest withEnd(DeleteRangeRequest delete) {
        return delete.getRangeEnd().equals(ZERO)
                ? delete.toBuilder().setRangeEnd(bytes("\377\377\377")).build()
                : delete;
    }

    private ByteString key() {
        return oneIn(200) ? ByteString.EMPTY : any(KEYS);
    }

    private ByteString end(ByteString key) {
        List<ByteString> later = KEYS.subList(KEYS.indexOf(key) + 1, KEYS.size());
        return later.isEmpty() || oneIn(3) ? ZERO : any(oneIn(10) ? KEYS : later);
    }

    private long revisionOneIn(int times) {
        return oneIn(times) ? revision() : 0;
    }

    private long revision() {
        if (oneIn(15)) {
            return oneIn(3) ? -1 : Revisions.FUTURE;
        }
        return Math.max(revisions.first(), revisions.latest() - random.nextInt(oneIn(3) ? 150 : 15));
    }

    private <T> List<T> upTo(int most, Supplier<T> each) {
        return Stream.generate(each).limit(random.nextInt(most + 1)).toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private static ByteString bytes(String octets) {
        return ByteString.copyFrom(octets, ISO_8859_1);
    }
}
