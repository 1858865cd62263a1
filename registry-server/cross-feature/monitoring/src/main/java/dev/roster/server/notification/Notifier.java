package dev.roster.server.notification;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.capacity.SpaceReport;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.environment.Environment;
import dev.roster.server.notification.BacklogFile.Backlog;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.cause.Diagnosis;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends webhook notifications. Call {@link #round}, which never waits for the network, from one thread a few times a
 * second; the rest is thread-safe.
 */
public final class Notifier implements AutoCloseable {

    /**
     * The notification settings.
     *
     * @param receivers one at least
     * @param console the console's URL, including {@code /console}; null for messages without links
     * @param unhealthyFor how long a service must have no healthy instance before that is reported
     * @param healthyFor how long it must be healthy again before that is reported
     * @param timeout the response timeout
     * @param tls the trust settings, null for the JDK's
     * @param backlog the file for unsent notifications
     */
    public record Settings(List<Receiver> receivers, @Nullable String console, Duration unhealthyFor,
            Duration healthyFor, Duration timeout, @Nullable SSLContext tls, Path backlog) {}

    /**
     * The state of the receivers.
     *
     * @param member the reporting member: the leader, unless it is unreachable
     */
    public record States(String member, List<ReceiverState> receivers) {}

    /**
     * The result of a test message.
     *
     * @param failure why it failed, null on success
     */
    public record Tested(String receiver, @Nullable String failure) {}

    private final ClusterView cluster;
    private final @Nullable String console;
    private final InstantSource clock;
    private final HttpSender sender;
    private final Outages outages;
    private final EventReader events;
    private final BacklogFile file;
    private final SpaceEvents space;
    private final RolloutEvents rollouts;
    private final IncidentEvents incidents;
    private final Store store;
    private final List<Outbox> outboxes;
    private final LeaderRpc questions;
    private final Set<String> tested = ConcurrentHashMap.newKeySet();

    /**
     * Creates the notifier.
     *
     * @param executor provides a thread for each request to a receiver
     */
    public Notifier(Settings settings, Store store, Supplier<Optional<SpaceReport>> spaceWarning, Stalls stalls,
            Supplier<List<Diagnosis>> diagnoses,
            ClusterView cluster,
            Peers peers, InstantSource clock,
            RandomGenerator random, Executor executor, NotificationMetrics metrics) {
        HttpSender http = new HttpSender(settings.tls(), settings.timeout(), clock, executor);
        this.cluster = cluster;
        this.console = settings.console();
        this.clock = clock;
        this.sender = http;
        this.space = new SpaceEvents(spaceWarning);
        this.rollouts = new RolloutEvents(stalls);
        this.incidents = new IncidentEvents(diagnoses);
        this.store = store;
        this.outages = new Outages(settings.unhealthyFor(), settings.healthyFor());
        this.events = new EventReader(store, outages, clock.instant());
        this.outboxes = settings.receivers().stream().map(one -> new Outbox(one, http, clock, random, metrics))
                .toList();
        this.file = new BacklogFile(settings.backlog());
        file.load().ifPresent(this::resume);
        this.questions = new LeaderRpc(peers, outboxes);
    }

    private void resume(Backlog backlog) {
        events.resume(new Revision(backlog.revision()));
        backlog.outages().forEach(outages::resume);
        outboxes.forEach(
                outbox -> backlog.waiting().getOrDefault(outbox.receiver().name(), List.of()).forEach(outbox::add));
    }

    /** Reads new events; the leader sends those that are due, and followers ask it about theirs. */
    public void round() {
        ClusterState state = cluster.state();
        if (!state.caughtUp() || state.cluster() == null) {
            return;
        }
        Messages messages = messages(state);
        Consumer<Event> queue = event -> {
            if (!Environment.isDeleted(store.view(), event.namespace())) {
                String id = messages.id(event);
                outboxes.forEach(outbox -> outbox.add(id, event));
            }
        };
        events.read(clock.instant(), queue);
        List<Event> lasting = incidents.due(store.view().revision().value(), clock.instant());
        if (state.isLedByMember()) {
            // Members notice it at different revisions, so their events would not match.
            space.due(clock.instant()).ifPresent(queue);
            rollouts.stalled(clock.instant()).forEach(queue);
            lasting.forEach(queue);
        }
        outboxes.forEach(outbox -> outbox.round(state.isLedByMember(), messages));
        if (state.leader() != null && !state.isLedByMember()) {
            questions.compare(state.leader());
        }
        save();
    }

    private void save() {
        file.save(new Backlog(BacklogFile.FORMAT, events.lastChange().value(),
                outboxes.stream().collect(Collectors.toMap(outbox -> outbox.receiver().name(), Outbox::waiting)),
                outages.open()));
    }

    /** Returns the state of the receivers to an admin. May block on the leader. */
    public States states(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ClusterState state = cluster.state();
        return Optional.ofNullable(state.leader()).filter(_ -> !state.isLedByMember())
                .flatMap(leader -> questions.askStates(leader).map(states -> new States(leader, states)))
                .orElseGet(() -> new States(state.member(), outboxes.stream().map(Outbox::state).toList()));
    }

    /**
     * Sends a test message from this member, bypassing the queue, and waits for the responses. It is neither retried
     * nor counted.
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
            return CompletableFuture.completedFuture(new Tested(receiver.name(), "another test is in progress"));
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
