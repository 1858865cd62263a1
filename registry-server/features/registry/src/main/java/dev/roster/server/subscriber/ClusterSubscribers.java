package dev.roster.server.subscriber;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.cluster.Peers;
import dev.roster.server.platform.Pause;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists the subscribers of a service across all members, accepts acknowledgements at any member, and waits for them.
 * Thread-safe; each request to other members blocks for at most two seconds. <h2>Why no subscriber is missed</h2> A
 * stream is registered before its first event is built, and a member responds only once it has applied the awaited
 * revision. So a stream missing from the responses starts at that revision or later. A subscriber whose stream has just
 * ended is still awaited until it reconnects to any member or is forgotten. A member that does not respond may have
 * subscribers: it is reported, and the wait continues. A read replica that is down is not asked; it ends its streams.
 */
public final class ClusterSubscribers {

    /** Limit (Service discovery): Subscribers named in a list. */
    public static final int MAX_SUBSCRIBERS = 1000;

    private static final String SUBSCRIBERS = "subscribers";
    private static final String WITHOUT_RULES = "subscribers-without-rules";
    private static final String ACKNOWLEDGE = "acknowledge";

    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(160);

    private static final int VERSION = 1;

    private final Subscribers own;
    private final Peers peers;
    private final Store store;
    private final Reauthorization reauthorization;
    private final LongSupplier nanoTime;
    private final Pause pause;
    private final BooleanSupplier catchesUpFirst;

    /**
     * Registers the handlers for requests from other members.
     *
     * @param own the streams of this member
     * @param nanoTime measures the wait for acknowledgements
     * @param pause sleeps between polls
     * @param catchesUpFirst see {@link dev.roster.server.cluster.ClientGate#catchesUpFirst}
     */
    public ClusterSubscribers(Subscribers own, Peers peers, Store store, Reauthorization reauthorization,
            LongSupplier nanoTime,
            Pause pause, BooleanSupplier catchesUpFirst) {
        this.catchesUpFirst = catchesUpFirst;
        this.own = own;
        this.peers = peers;
        this.store = store;
        this.reauthorization = reauthorization;
        this.nanoTime = nanoTime;
        this.pause = pause;
        peers.answer(SUBSCRIBERS, question -> answer(SubscribersRequest.decode(question)).encode());
        peers.answer(WITHOUT_RULES, question -> withoutRules(SubscribersRequest.decode(question)).encode());
        peers.answer(ACKNOWLEDGE, this::acknowledgeForAnother);
    }

    /**
     * Records that a stream's client has applied everything up to a revision, whichever member serves it.
     *
     * @return false if there is no such stream of this caller
     * @throws InvalidArgumentException if the stream cannot have sent the revision yet
     * @throws dev.roster.server.store.StoreException.StoreUnavailableException if the member that serves it does not
     *     respond
     */
    public boolean acknowledge(Caller caller, WatchId watch, long revision) {
        if (revision < 0) {
            throw tooLate(revision);
        }
        return switch (noted(caller, watch, revision)) {
            case NOTED -> true;
            case UNKNOWN -> false;
            case TOO_LATE -> throw tooLate(revision);
        };
    }

    /**
     * Lists the subscribers of a service.
     *
     * @param limit most subscribers wanted, to {@link #MAX_SUBSCRIBERS}
     */
    public AckStatus list(Caller caller, ServiceKey service, int limit) {
        caller.require(Role.READER, service.place());
        return ask(SubscribersRequest.everybody(service, limit));
    }

    /** Lists the subscribers that do not watch the service's routing rules. */
    public AckStatus listWithoutRules(Caller caller, ServiceKey service, int limit) {
        caller.require(Role.READER, service.place());
        return ask(WITHOUT_RULES, SubscribersRequest.everybody(service, limit), this::withoutRules);
    }

    private SubscribersResponse withoutRules(SubscribersRequest question) {
        return SubscribersResponse.of(question, own.withoutRules(question.service()));
    }

    /**
     * Waits until all acknowledging subscribers of a service have acknowledged a revision that this member has applied.
     *
     * @param patience the timeout
     * @param limit most subscribers wanted
     * @return the subscribers that have not; none if all did in time
     * @throws dev.roster.server.security.AccessException.UnauthenticatedException if the caller's credentials are no
     *     longer valid
     */
    public AckStatus await(Caller caller, ServiceKey service, long revision, Duration patience, int limit) {
        caller.require(Role.READER, service.place());
        long deadline = nanoTime.getAsLong() + patience.toNanos();
        Duration next = FIRST_PAUSE;
        Set<SubscriberName> gone = new HashSet<>();
        while (true) {
            AckStatus late = ask(new SubscribersRequest(service, true, revision, MAX_SUBSCRIBERS, gone));
            long left = deadline - nanoTime.getAsLong();
            if (late.isNobody() || left <= 0 || !sleep(Duration.ofNanos(Math.min(left, next.toNanos())))) {
                return cut(late, limit);
            }
            reauthorization.present(caller).require(Role.READER, service.place());
            gone.addAll(gone(late));
            next = next.compareTo(LONGEST_PAUSE) < 0 ? next.multipliedBy(2) : next;
        }
    }

    private boolean sleep(Duration time) {
        try {
            pause.sleep(time);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static AckStatus cut(AckStatus all, int limit) {
        return new AckStatus(all.acknowledging(), all.silent(), all.found(),
                all.subscribers().subList(0, Math.min(limit, all.subscribers().size())), all.unheard());
    }

    private static Set<SubscriberName> gone(AckStatus late) {
        Set<SubscriberName> gone = new HashSet<>();
        for (Subscriber one : late.subscribers()) {
            SubscriberName name = one.name();
            if (name != null && !one.connected()) {
                gone.add(name);
            }
        }
        return gone;
    }

    /** Queries all members. For a subscriber that moved to another member, the new member's state counts. */
    private AckStatus ask(SubscribersRequest question) {
        return ask(SUBSCRIBERS, question, this::answer);
    }

    private AckStatus ask(String subject, SubscribersRequest question,
            Function<SubscribersRequest, SubscribersResponse> local) {
        byte[] encoded = question.encode();
        Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
        peers.others().forEach(member -> asked.put(member, peers.ask(member, subject, encoded)));
        List<SubscribersResponse> answers = new ArrayList<>();
        answers.add(local.apply(question));
        Set<String> unheard = new TreeSet<>();
        asked.forEach((member, answer) -> {
            try {
                answers.add(SubscribersResponse.decode(Outcome.await(answer)));
            } catch (StoreException | CorruptStateException e) {
                unheard.add(member);
            }
        });
        return join(answers, question.limit(), unheard);
    }

    private static AckStatus join(List<SubscribersResponse> answers, int limit, Set<String> unheard) {
        Set<SubscriberName> back = new HashSet<>();
        answers.forEach(answer -> back.addAll(answer.present()));
        int acknowledging = 0;
        int silent = 0;
        int found = 0;
        List<Subscriber> subscribers = new ArrayList<>();
        for (SubscribersResponse answer : answers) {
            List<Subscriber> counted = answer.subscribers().stream().filter(one -> one.connected() || !isIn(one, back))
                    .toList();
            int elsewhere = answer.subscribers().size() - counted.size();
            acknowledging += answer.acknowledging() - elsewhere;
            silent += answer.silent();
            found += answer.found() - elsewhere;
            subscribers.addAll(counted);
        }
        subscribers.sort(Subscriber.BY_LAG);
        return new AckStatus(acknowledging, silent, found,
                subscribers.subList(0, Math.min(limit, subscribers.size())), unheard);
    }

    private static boolean isIn(Subscriber one, Set<SubscriberName> names) {
        SubscriberName name = one.name();
        return name != null && names.contains(name);
    }

    private SubscribersResponse answer(SubscribersRequest question) {
        if (store.view().revision().value() < question.revision() && !catchesUpFirst.getAsBoolean()) {
            ReadView _ = Outcome.await(store.viewNotBefore(new Revision(question.revision())));
        }
        return SubscribersResponse.of(question, own.of(question.service()));
    }

    /** The result of an acknowledgement. */
    private enum Noted {
        NOTED, UNKNOWN, TOO_LATE
    }

    private Noted noted(Caller caller, WatchId watch, long revision) {
        if (watch.member().equals(peers.self())) {
            return note(caller.name(), watch, revision);
        }
        if (!peers.others().contains(watch.member())) {
            return Noted.UNKNOWN;
        }
        byte[] question = new ValueWriter(VERSION).text(caller.name()).text(watch.toString()).number(revision)
                .toBytes();
        byte[] answer = Outcome.await(peers.ask(watch.member(), ACKNOWLEDGE, question));
        return new ValueReader(answer, VERSION).choice("noted", Noted.class);
    }

    private byte[] acknowledgeForAnother(byte[] question) {
        ValueReader reader = new ValueReader(question, VERSION);
        Noted noted = note(reader.text("caller"), WatchId.parse(reader.text("watch")), reader.number("revision"));
        reader.end();
        return new ValueWriter(VERSION).choice(noted).toBytes();
    }

    private Noted note(String caller, WatchId watch, long revision) {
        if (revision > store.view().revision().value()) {
            return Noted.TOO_LATE;
        }
        return own.acknowledge(caller, watch, new Revision(revision)) ? Noted.NOTED : Noted.UNKNOWN;
    }

    private static InvalidArgumentException tooLate(long revision) {
        return new InvalidArgumentException("revision", revision, "the revision of an event of the stream");
    }

    /**
     * The subscribers of a service, merged from all members that responded.
     *
     * @param acknowledging how many acknowledge, including recently disconnected ones
     * @param silent how many do not acknowledge
     * @param found how many match the query
     * @param subscribers the matches, furthest behind first; possibly truncated
     * @param unheard members that did not respond, whose subscribers are unknown
     */
    public record AckStatus(int acknowledging, int silent, int found, List<Subscriber> subscribers,
            Set<String> unheard) {
        public AckStatus {
            subscribers = List.copyOf(subscribers);
            unheard = Set.copyOf(unheard);
        }

        /** Returns whether it is certain that no subscriber matches. */
        public boolean isNobody() {
            return found == 0 && unheard.isEmpty();
        }
    }

    /**
     * A snapshot of a stream that watches a service.
     *
     * @param watch which stream
     * @param name the client's own name for itself; null if it does not acknowledge
     * @param caller the caller that opened the stream
     * @param address the client's address
     * @param since when it began, by the clock of its member
     * @param connected whether the stream is open. An acknowledging one that has just ended is still awaited, because
     *     its client keeps calling the instances it knows until it reconnects
     * @param acknowledged the revision up to which the client has applied everything, 0 for none
     */
    public record Subscriber(WatchId watch, @Nullable SubscriberName name, String caller, String address, Instant since,
            boolean connected, long acknowledged) {

        /** Those that are furthest behind first, those that never acknowledge last. */
        static final Comparator<Subscriber> BY_LAG = Comparator.comparing((Subscriber one) -> one.name() == null)
                .thenComparingLong(Subscriber::acknowledged)
                .thenComparing(one -> one.watch().toString());
    }
}
