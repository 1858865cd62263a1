package dev.roster.server.notification;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ordered queue of events for one receiver. One asynchronous request is in flight at a time, so a slow receiver
 * delays no other. Thread-safe.
 */
final class Outbox {
    /** Maximum number of events that wait; beyond them the oldest is dropped. */
    static final int MAX_WAITING = 5_000;
    /** Maximum number of events of one message: some 200 KB. */
    static final int MAX_OF_A_DIGEST = 500;
    /** How long delivery of an event is retried. */
    static final Duration MAX_AGE = Duration.ofHours(1);
    /** The burst size of the rate limit; one message is refilled per {@link #PACE}. */
    static final int BURST = 5;
    static final Duration PACE = Duration.ofSeconds(10);
    /** How long the leader may take to notice an event that this member has noticed. */
    static final Duration LEADER_LAG = Duration.ofSeconds(30);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private static final Logger log = LoggerFactory.getLogger(Outbox.class);

    /** An event's delivery status at a member. The names are sent between members: add, never rename. */
    enum Fate {
        UNKNOWN, WAITING, SETTLED
    }

    /** An event with its id, and when this member noticed it. */
    record Waiting(String id, Event event, Instant since) {}

    /** A message with its events, which stay together until it is delivered or dropped. */
    private record Batch(Message message, Set<String> ids, Instant since) {}

    private final Receiver receiver;
    private final Sender sender;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final NotificationMetrics metrics;

    private final LinkedHashMap<String, Waiting> waiting = new LinkedHashMap<>();
    private final LinkedHashSet<String> settled = new LinkedHashSet<>();
    private @Nullable Batch batch;
    private boolean leads;
    private boolean underWay;
    private int failures;
    private Instant notBefore = Instant.EPOCH;
    /** When the rate limit's bucket is full again. */
    private Instant rested = Instant.EPOCH;
    private long sent;
    private long dropped;
    private @Nullable Instant lastSentAt;
    private @Nullable String failure;
    private @Nullable Instant failingSince;

    Outbox(Receiver receiver, Sender sender, InstantSource clock, RandomGenerator random, NotificationMetrics metrics) {
        this.receiver = receiver;
        this.sender = sender;
        this.clock = clock;
        this.random = random;
        this.metrics = metrics;
    }

    Receiver receiver() {
        return receiver;
    }

    /** Adds an event, if the receiver wants it and it is new. */
    void add(String id, Event event) {
        add(new Waiting(id, event, clock.instant()));
    }

    synchronized void add(Waiting added) {
        if (receiver.wants(added.event()) && fate(added.id()) == Fate.UNKNOWN) {
            waiting.put(added.id(), added);
            if (waiting.size() > MAX_WAITING) {
                Batch begun = batch;
                waiting.keySet().stream().filter(one -> begun == null || !begun.ids().contains(one)).findFirst()
                        .ifPresent(oldest -> drop(Set.of(oldest)));
            }
        }
    }

    /** Drops expired events, and sends what is due if this member is the leader. */
    synchronized void round(boolean leading, Messages messages) {
        leads = leading;
        if (underWay) {
            return;
        }
        Instant now = clock.instant();
        Instant oldest = now.minus(MAX_AGE);
        if (!leads || (batch != null && batch.since().isBefore(oldest))) {
            batch = null;
        }
        drop(waiting.entrySet().stream().takeWhile(one -> one.getValue().since().isBefore(oldest))
                .map(Map.Entry::getKey).collect(Collectors.toSet()));
        if (!leads || waiting.isEmpty() || now.isBefore(notBefore)) {
            return;
        }
        Batch due = batch == null ? next(now, messages) : batch;
        if (due != null) {
            batch = due;
            underWay = true;
            var _ = sender.send(receiver, due.message()).thenAccept(attempt -> ended(due, attempt));
        }
    }

    private @Nullable Batch next(Instant now, Messages messages) {
        Instant from = rested.isAfter(now) ? rested : now;
        long allowed = BURST - Math.ceilDiv(Duration.between(now, from).toMillis(), PACE.toMillis());
        if (allowed < 1) {
            return null;
        }
        rested = from.plus(PACE);
        List<Map.Entry<String, Waiting>> taken = waiting.entrySet().stream()
                .limit(waiting.size() > allowed ? MAX_OF_A_DIGEST : 1).toList();
        return new Batch(messages.of(receiver.format(), taken.stream().map(one -> one.getValue().event()).toList()),
                taken.stream().map(Map.Entry::getKey).collect(Collectors.toSet()), taken.getFirst().getValue().since());
    }

    private synchronized void ended(Batch tried, Attempt attempt) {
        underWay = false;
        Instant now = clock.instant();
        if (attempt.failure() == null) {
            if (failure != null) {
                log.info("Receiver {} accepts notifications again", receiver.name());
            }
            metrics.sent().increment(tried.ids().size());
            sent += tried.ids().size();
            tried.ids().forEach(this::settle);
            batch = null;
            failures = 0;
            failure = null;
            failingSince = null;
            lastSentAt = now;
            return;
        }
        metrics.failed().increment(tried.ids().size());
        if (!attempt.failure().equals(failure)) {
            log.warn("Receiver {} does not accept notifications: {}", receiver.name(), attempt.failure());
        }
        failure = attempt.failure();
        failingSince = Objects.requireNonNullElse(failingSince, now);
        if (attempt.repeatable()) {
            notBefore = now.plus(pause(attempt.retryAfter()));
            failures++;
        } else {
            batch = null;
            drop(tried.ids());
        }
    }

    private Duration pause(Duration asked) {
        long longest = Math.min(FIRST_PAUSE.toMillis() << Math.min(failures, 20), LONGEST_PAUSE.toMillis());
        long own = random.nextLong(longest / 2, longest + 1);
        return Duration.ofMillis(Math.max(own, Math.min(asked.toSeconds() + 1, MAX_AGE.toSeconds()) * 1000));
    }

    /** Events dropped by a follower are not counted, since it was not the sender. */
    private void drop(Set<String> ids) {
        ids.forEach(this::settle);
        if (leads && !ids.isEmpty()) {
            dropped += ids.size();
            metrics.dropped().increment(ids.size());
        }
    }

    private void settle(String id) {
        waiting.remove(id);
        settled.add(id);
        if (settled.size() > MAX_WAITING) {
            settled.removeFirst();
        }
    }

    synchronized Fate fate(String id) {
        if (waiting.containsKey(id)) {
            return Fate.WAITING;
        }
        return settled.contains(id) ? Fate.SETTLED : Fate.UNKNOWN;
    }

    /** Returns the events that wait, the oldest first. */
    synchronized List<Waiting> waiting() {
        return List.copyOf(waiting.values());
    }

    /**
     * Applies the leader's status of an event. One that the leader never learns of is dropped: it predates the leader's
     * start, or was an outage that ended just in time by its clock.
     */
    synchronized void learn(String id, Fate atLeader) {
        Waiting one = waiting.get(id);
        if (one != null && (atLeader == Fate.SETTLED
                || (atLeader == Fate.UNKNOWN && one.since().plus(LEADER_LAG).isBefore(clock.instant())))) {
            settle(id);
        }
    }

    synchronized ReceiverState state() {
        return new ReceiverState(receiver.name(), waiting.size(), sent, dropped, lastSentAt, failure, failingSince);
    }
}
