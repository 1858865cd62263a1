package dev.roster.system.etcd;

import static dev.roster.system.etcd.RandomRequests.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.Event;
import dev.roster.etcd.WatchCancelRequest;
import dev.roster.etcd.WatchCreateRequest;
import dev.roster.etcd.WatchRequest;
import dev.roster.etcd.WatchResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The same watches on etcd and on Roster. Events come when they come, so they are compared from time to time. A further watch of
 * all of etcd's keys tells how many each has to wait for.
 */
final class LockstepWatches {

    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();
    private static final WatchCreateRequest EVERYTHING = WatchCreateRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO)
            .setPrevKv(true).build();

    private final Lockstep both;
    private final WatchLog etcd;
    private final WatchLog roster;
    private final WatchLog witness;
    private final List<Event> history = new ArrayList<>();
    private final List<Open> open = new ArrayList<>();
    private long witnessed;
    private long compacted;
    private boolean replaying;

    /** A watch whose events are compared up to the revision before {@code next}. */
    private record Open(long id, WatchCreateRequest request, long next) {

        boolean awaits(Event event) {
            ByteString key = event.getKv().getKey();
            ByteString end = request.getRangeEnd();
            boolean inRange = end.isEmpty()
                    ? key.equals(request.getKey())
                    : ORDER.compare(key, request.getKey()) >= 0 && (end.equals(ZERO) || ORDER.compare(key, end) < 0);
            return inRange && event.getKv().getModRevision() >= next
                    && !request.getFiltersValueList().contains(event.getTypeValue());
        }
    }

    /** Begins with a watch of all keys, which stays to the end. */
    LockstepWatches(Lockstep both) throws InterruptedException {
        this.both = both;
        etcd = new WatchLog(both.etcd);
        roster = new WatchLog(both.roster);
        witness = new WatchLog(both.etcd);
        witnessed = both.revisions.latest();
        compacted = witnessed;
        witness.ask(WatchRequest.newBuilder().setCreateRequest(EVERYTHING).build(), WatchResponse::getCreated);
        create(EVERYTHING);
    }

    void create(WatchCreateRequest request) throws InterruptedException {
        WatchResponse created = ask(WatchRequest.newBuilder().setCreateRequest(request), WatchResponse::getCreated);
        if (created.getCanceled()) {
            both.count(created.getCancelReason(), 1);
            return;
        }
        long start = request.getStartRevision() == 0 ? both.revisions.latest() + 1 : request.getStartRevision();
        Open watch = new Open(created.getWatchId(), request, start);
        if (start < compacted) {
            both.count("compacted watches", 1);
            compare(watch, 1);
        } else {
            both.count("watches", 1);
            open.add(watch);
            replaying |= start <= both.revisions.latest();
        }
    }

    void cancelOne(RandomGenerator random) throws InterruptedException {
        if (open.size() > 1) {
            catchUp();
            cancel(open.remove(random.nextInt(1, open.size())));
        }
    }

    /** Cancels the watches that start in the future first, because Roster reports no progress before their start. */
    void askForProgress() throws InterruptedException {
        catchUp();
        for (Open watch : open.stream().filter(each -> each.next() == Revisions.FUTURE).toList()) {
            open.remove(watch);
            cancel(watch);
        }
        ask(WatchRequest.newBuilder().setProgressRequest(EmptyRequest.getDefaultInstance()),
                response -> response.getWatchId() == -1);
    }

    /** Compares all events up to now. Needed before a compaction, which ends the watches that happen to be behind. */
    void catchUp() throws InterruptedException {
        while (witnessed < both.revisions.latest()) {
            witness.take(0, 1).forEach(event -> history.add((Event) event));
            witnessed = history.getLast().getKv().getModRevision();
        }
        if (replaying) {
            awaitReplays();
        }
        for (Open watch : open) {
            int events = (int) history.stream().filter(watch::awaits).count();
            both.count("events", events);
            compare(watch, events);
        }
        open.replaceAll(watch -> new Open(watch.id(), watch.request(), Math.max(watch.next(), witnessed + 1)));
    }

    /**
     * etcd brings all watches of the past up to date together, ten times a second. One that has no events there does not show
     * when, so a further one is opened that has.
     */
    private void awaitReplays() throws InterruptedException {
        long id = witness.ask(
                WatchRequest.newBuilder().setCreateRequest(EVERYTHING.toBuilder().setStartRevision(witnessed)).build(),
                WatchResponse::getCreated).getWatchId();
        witness.take(id, 1);
        witness.ask(cancellation(id).build(), WatchResponse::getCanceled);
        replaying = false;
    }

    long compacted() {
        return compacted;
    }

    void compactedAt(long revision) {
        compacted = revision;
        history.removeIf(event -> event.getKv().getModRevision() < revision);
    }

    /** Cancels all, and checks that Roster has told nothing more. */
    void finish() throws InterruptedException {
        catchUp();
        while (!open.isEmpty()) {
            cancel(open.removeLast());
        }
        assertThat(roster.rest()).as("what was told to watches that had ended").isEmpty();
    }

    private void cancel(Open watch) throws InterruptedException {
        ask(cancellation(watch.id()), WatchResponse::getCanceled);
        compare(watch, 0);
    }

    private static WatchRequest.Builder cancellation(long id) {
        return WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id));
    }

    private WatchResponse ask(WatchRequest.Builder builder, Predicate<WatchResponse> isAnswer)
            throws InterruptedException {
        Message request = builder.build();
        WatchResponse expected = etcd.ask(request, isAnswer);
        both.compare(request, List.of(expected), List.of(roster.ask(both.revisions.forRoster(request), isAnswer)));
        return expected;
    }

    private void compare(Open watch, int least) throws InterruptedException {
        try {
            both.compare(watch.request(), etcd.take(watch.id(), least), roster.take(watch.id(), least));
        } catch (AssertionError e) {
            throw new AssertionError("%s, at revision %d, for %d messages to %s".formatted(e.getMessage(),
                    both.revisions.latest(), least, watch), e);
        }
    }
}
