package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.WatchCreateRequest;
import dev.roster.etcd.WatchRequest;
import dev.roster.etcd.WatchResponse;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyWatch;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.Responses;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.protocol.etcd.v3.StreamHandler;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one stream. No event is queued: a watcher with pending events waits for its turn, and reads them from
 * the history when the client is ready. So the further a client lags, the more revisions a response has, and one that
 * never reads costs only its watchers.
 *
 * <p>Clients resume after the revision of a progress response. For a whole stream, every watcher must have sent all
 * events up to that revision, and none beyond it. So while such a response is pending, watchers read no further than
 * its revision.
 */
final class EtcdWatchStream implements StreamHandler<WatchRequest> {

    /**
     * Interval of progress notifications for an idle watcher that requests them. etcd waits ten minutes, but by then
     * other writers may have caused compaction here, and the watcher could not resume.
     */
    static final int PROGRESS_SECONDS = 5;

    /** Interval of progress notifications while the revision does not advance, as in etcd. */
    private static final int IDLE_SECONDS = 600;

    /** Bytes that a watcher reads per turn, plus the rest of the last revision. */
    private static final int TURN_BYTES = 64 * 1024;

    /** Turns before yielding to the other streams of the thread. */
    private static final int TURNS_IN_A_ROW = 256;

    /** Opens watches for the caller of the stream, as {@link dev.roster.server.kv.KeyWatches#open} does. */
    @FunctionalInterface
    interface Source {
        KeyWatch open(KeyRange range, long start, Runnable ready);
    }

    private final Source source;
    private final EventMessages messages;
    private final Headers headers;
    private final Function<Throwable, Status> statuses;
    private final Responses responses;
    private final Map<Long, Watcher> watchers = new HashMap<>();

    /** Watchers that may have pending events, in turn order. */
    private final SequencedSet<Watcher> due = new LinkedHashSet<>();

    /** Watchers that have reached the revision of {@link #owedProgress}, and have more events after it. */
    private final List<Watcher> ahead = new ArrayList<>();

    private @Nullable ResponseHeader owedProgress;
    private boolean turnsScheduled;
    private long nextId;
    private long seconds;

    EtcdWatchStream(Source source, Headers headers, Function<Throwable, Status> statuses, EventMessages messages,
            Responses responses) {
        this.messages = messages;
        this.source = source;
        this.headers = headers;
        this.statuses = statuses;
        this.responses = responses;
    }

    @Override
    public void onRequest(WatchRequest request) {
        switch (request.getRequestCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> {
                Watcher watcher = watchers.get(request.getCancelRequest().getWatchId());
                if (watcher != null) {
                    watcher.cancel(headers.now(), 0, "");
                }
            }
            case PROGRESS_REQUEST -> oweProgress(headers.now());
            case REQUEST_NOT_SET -> {
                // Of a later version, perhaps. etcd ignores it too.
            }
        }
        onReady();
    }

    @Override
    public boolean takesRequests() {
        return owedProgress == null;
    }

    /** Schedules turns instead of taking them, so that requests are read in between, however many events there are. */
    @Override
    public void onReady() {
        if (!turnsScheduled && (!due.isEmpty() || owedProgress != null) && responses.isReady()) {
            turnsScheduled = true;
            responses.execute(this::takeTurns);
        }
    }

    @Override
    public void onSecond() {
        if (++seconds % PROGRESS_SECONDS == 0) {
            watchers.values().stream().filter(Watcher::awaitsProgress).forEach(due::add);
            onReady();
        }
    }

    @Override
    public void onClose() {
        watchers.values().forEach(watcher -> watcher.watch.close());
    }

    private void create(WatchCreateRequest request) {
        try {
            KeyRange range = KeyMessages.range(request.getKey().isEmpty() ? KeyMessages.ZERO : request.getKey(),
                    request.getRangeEnd());
            if (!range.contains(range.from())) {
                refuse("mvcc: watcher range is empty");
            } else if (request.getStartRevision() < 0) {
                refuse(String.valueOf(Statuses.COMPACTED.getDescription()));
            } else if (request.getWatchId() != 0 && watchers.containsKey(request.getWatchId())) {
                refuse("mvcc: duplicate watch ID provided on the WatchStream");
            } else {
                new Watcher(range, request).announce();
            }
        } catch (ForbiddenException | InvalidArgumentException e) {
            refuse(WatchResponses.reason(statuses.apply(e)));
        } catch (TooManyWatchesException e) {
            responses.noteRejection(Limit.WATCHES, "etcd watch: " + e.getMessage());
            refuse(WatchResponses.reason(statuses.apply(e)));
        }
    }

    /** Skipped if the client came from a member that is further ahead: it would resume before what it has seen. */
    private void oweProgress(ResponseHeader present) {
        if (watchers.values().stream().allMatch(watcher -> watcher.told <= present.getRevision())) {
            owedProgress = present;
            due.addAll(watchers.values());
        }
    }

    private void refuse(String reason) {
        responses.send(WatchResponses.refused(headers.now(), reason));
    }

    private long freeId() {
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void takeTurns() {
        turnsScheduled = false;
        for (int turn = 0; turn < TURNS_IN_A_ROW && !due.isEmpty() && responses.isReady(); turn++) {
            due.removeFirst().takeTurn();
        }
        if (owedProgress != null && due.isEmpty()) {
            responses.send(
                    WatchResponse.newBuilder().setHeader(owedProgress).setWatchId(WatchResponses.NO_WATCHER).build());
            owedProgress = null;
            ahead.forEach(Watcher::wake);
            ahead.clear();
        }
        onReady();
    }

    private final class Watcher {
        private final KeyWatch watch;
        private final WatchResponses form;
        private final boolean wantsProgress;

        /** Memory of the copies of its range. The rest is constant per watcher, and bounded by their number. */
        private final long heldBytes;

        /** The revision after which the client would resume, and the stream's second at which it was sent. */
        private long told;
        private long toldAt = seconds;
        private boolean canceled;

        Watcher(KeyRange range, WatchCreateRequest request) {
            long start = request.getStartRevision();
            this.watch = source.open(range, start, () -> responses.execute(this::wake));
            this.form = WatchResponses.of(request.getWatchId() == 0 ? freeId() : request.getWatchId(), request);
            this.wantsProgress = request.getProgressNotify();
            this.heldBytes = 4L * Math.max(request.getKey().size(), request.getRangeEnd().size());
            this.told = start == 0 ? watch.opened().value() : start - 1;
        }

        void announce() {
            watchers.put(form.id(), this);
            responses.hold(heldBytes);
            due.add(this);
            responses.send(form.response(headers.at(watch.opened().value())).setCreated(true).build());
        }

        void wake() {
            if (!canceled) {
                due.add(this);
                onReady();
            }
        }

        boolean awaitsProgress() {
            return wantsProgress && seconds - toldAt >= PROGRESS_SECONDS;
        }

        void takeTurn() {
            long upTo = owedProgress == null ? Long.MAX_VALUE : owedProgress.getRevision();
            try {
                KeyWatch.Batch batch = watch.poll(TURN_BYTES, upTo);
                if (batch.more()) {
                    (batch.revision().value() < upTo ? due : ahead).add(this);
                }
                tell(batch.changes(), batch.revision().value());
            } catch (RevisionCompactedException e) {
                cancel(headers.at(0), e.oldest().value(), "");
            } catch (ForbiddenException e) {
                cancel(headers.now(), 0, WatchResponses.reason(statuses.apply(e)));
            }
        }

        private void tell(List<KeyWatch.Change> changes, long reached) {
            long bytes = form.bytesOf(changes);
            if (bytes > KeyLimits.MAX_ANSWER_BYTES) {
                String reason = "the events of one revision have " + bytes + " bytes, expected at most "
                        + KeyLimits.MAX_ANSWER_BYTES;
                responses.noteRejection(Limit.RESPONSE_SIZE, "etcd watch: " + reason);
                // Reported as a compaction, so that clients reread the keys; after an error they would just retry.
                cancel(headers.at(0), reached + 1, "roster: " + reason + "; read the keys again and watch from there");
                return;
            }
            if (bytes > 0) {
                form.send(headers.at(reached), changes, messages, responses);
            } else if (awaitsProgress() && (reached > told || (reached == told && seconds - toldAt >= IDLE_SECONDS))) {
                responses.send(form.response(headers.at(reached)).build());
            } else {
                return;
            }
            told = reached;
            toldAt = seconds;
        }

        void cancel(ResponseHeader header, long compactRevision, String reason) {
            canceled = true;
            watch.close();
            watchers.remove(form.id());
            responses.release(heldBytes);
            due.remove(this);
            responses.send(form.response(header).setCanceled(true).setCompactRevision(compactRevision)
                    .setCancelReason(reason).build());
        }
    }
}
