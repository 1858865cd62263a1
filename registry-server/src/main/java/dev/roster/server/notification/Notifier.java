package dev.roster.server.notification;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Tells receivers what happens. {@link #round} is to be called a few times a second by one thread, and never waits; the other methods
 * may be used by any thread.
 */
public final class Notifier implements AutoCloseable {

    /**
     * What the operator has said.
     *
     * @param receivers one at least
     * @param console where people reach the console, up to and with {@code /console}; null for messages without links
     * @param unhealthyFor how long a service has no healthy instance before that is told
     * @param healthyFor how long it has one again before that is told
     * @param timeout how long a receiver may take to answer
     * @param tls whom to trust, null for those whom the JDK does
     */
    public record Settings(List<Receiver> receivers, @Nullable String console, Duration unhealthyFor,
            Duration healthyFor, Duration timeout, @Nullable SSLContext tls) {}

    /**
     * How the receivers stand.
     *
     * @param member who says so: the leader, unless it cannot be asked
     */
    public record States(String member, List<ReceiverState> receivers) {}

    /**
     * What came of a test message.
     *
     * @param failure why the receiver did not take it, null if it did
     */
    public record Tested(String receiver, @Nullable String failure) {}

    private final ClusterView cluster;
    private final @Nullable String console;
    private final InstantSource clock;
    private final HttpSender sender;
    private final EventReader events;
    private final List<Outbox> outboxes;
    private final LeaderRpc questions;
    private final Set<String> tested = ConcurrentHashMap.newKeySet();

    /**
     * Makes it.
     *
     * @param executor has a thread for each request to a receiver
     */
    public Notifier(Settings settings, Store store, ClusterView cluster, Peers peers, InstantSource clock,
            RandomGenerator random, Executor executor, NotificationMetrics metrics) {
        HttpSender http = new HttpSender(settings.tls(), settings.timeout(), clock, executor);
        this.cluster = cluster;
        this.console = settings.console();
        this.clock = clock;
        this.sender = http;
        this.events = new EventReader(store, new Outages(settings.unhealthyFor(), settings.healthyFor()),
                clock.instant());
        this.outboxes = settings.receivers().stream().map(one -> new Outbox(one, http, clock, random, metrics))
                .toList();
        this.questions = new LeaderRpc(peers, outboxes);
    }

    /** Notices what has happened, and sends what is due or asks the leader about it. */
    public void round() {
        ClusterState state = cluster.state();
        if (!state.caughtUp() || state.cluster() == null) {
            return;
        }
        Messages messages = messages(state);
        events.read(clock.instant(), event -> {
            String id = messages.id(event);
            outboxes.forEach(outbox -> outbox.add(id, event));
        });
        outboxes.forEach(outbox -> outbox.round(state.isLedByMember(), messages));
        if (state.leader() != null && !state.isLedByMember()) {
            questions.compare(state.leader());
        }
    }

    /** Tells an admin how the receivers stand. It may wait for the leader. */
    public States states(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ClusterState state = cluster.state();
        return Optional.ofNullable(state.leader()).filter(_ -> !state.isLedByMember())
                .flatMap(leader -> questions.askStates(leader).map(states -> new States(leader, states)))
                .orElseGet(() -> new States(state.member(), outboxes.stream().map(Outbox::state).toList()));
    }

    /**
     * Sends a test message from this member, past whatever waits, and waits for the answers. It is neither repeated nor counted.
     *
     * @param name of the receiver, null for all
     */
    public List<Tested> test(Caller caller, @Nullable String name) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        List<Receiver> all = outboxes.stream().map(Outbox::receiver).toList();
        List<Receiver> chosen = all.stream().filter(one -> name == null || one.name().equals(name)).toList();
        if (chosen.isEmpty()) {
            throw new InvalidArgumentException("receiver", name,
                    all.stream().map(Receiver::name).collect(Collectors.joining(", ", "one of ", "")));
        }
        Messages messages = messages(cluster.state());
        List<CompletableFuture<Tested>> begun = chosen.stream()
                .map(one -> test(one, messages.test(one, caller.name(), clock.instant()))).toList();
        return begun.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Tested> test(Receiver receiver, Message message) {
        if (!tested.add(receiver.name())) {
            return CompletableFuture.completedFuture(new Tested(receiver.name(), "another test is under way"));
        }
        return sender.send(receiver, message).whenComplete((_, _) -> tested.remove(receiver.name()))
                .thenApply(attempt -> new Tested(receiver.name(), attempt.failure()));
    }

    private Messages messages(ClusterState state) {
        return new Messages(Objects.requireNonNullElse(state.cluster(), ""), console);
    }

    @Override
    public void close() {
        sender.close();
    }
}
