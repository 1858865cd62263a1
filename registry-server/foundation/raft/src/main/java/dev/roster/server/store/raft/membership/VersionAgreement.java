package dev.roster.server.store.raft.membership;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.raft.MemberVersion;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.raft.transport.PeerStatus.Role;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the other members for the data versions that they support, and raises the agreed version. A member that
 * responds must support it. One that does not may be left out, and {@code VersionGuard} stops it if it returns without an
 * upgrade. A majority must still respond: otherwise a slow network could make one upgraded member stop all others.
 * Read replicas have no say.
 */
public final class VersionAgreement {

    private static final Logger LOG = LoggerFactory.getLogger(VersionAgreement.class);
    private static final String SUBJECT = "version";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** An upgrade takes minutes, and a request is only a few bytes. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private final PeerCalls peers;
    private final MemberVersion own;
    private final Supplier<Set<String>> others;
    private final Function<String, Role> roles;
    private final Supplier<CompletableFuture<Void>> barrier;
    private final Function<Command, CompletableFuture<?>> propose;
    private final LongSupplier nanoTime;
    private final Map<String, MemberVersion> told = new ConcurrentHashMap<>();
    private boolean asked;
    private long askedAt;

    /**
     * Creates the agreement and registers its metrics.
     *
     * @param own the version that this member reports
     * @param others the ids of all other members in the active list
     * @param barrier completes when this member's list has every change that was committed before
     * @param propose appends a command to the log
     */
    public VersionAgreement(PeerCalls peers, MemberVersion own, Supplier<Set<String>> others,
            Function<String, Role> roles,
            StateMachine replica,
            Supplier<CompletableFuture<Void>> barrier, Function<Command, CompletableFuture<?>> propose,
            LongSupplier nanoTime, MeterRegistry meters) {
        this.peers = peers;
        this.own = own;
        this.others = others;
        this.roles = roles;
        this.barrier = barrier;
        this.propose = propose;
        this.nanoTime = nanoTime;
        Gauge.builder("roster.store.data.version", replica, machine -> machine.dataVersion().number())
                .description("Newest data version that all members have agreed to write").register(meters);
        Gauge.builder("roster.store.data.version.known", own, version -> version.knows().number())
                .description("Newest data version that this member knows").register(meters);
    }

    /** Starts responding to the other members. */
    public void open() {
        peers.answer(SUBJECT, question -> own.toBytes(), Runnable::run);
    }

    /** Returns the version that a member last reported; empty if it does not respond. Thread-safe. */
    public Optional<MemberVersion> of(String member, boolean self) {
        return self ? Optional.of(own) : Optional.ofNullable(told.get(member));
    }

    /** Polls all members if the interval has passed. Call from one thread, once this member has caught up. */
    public void tick() {
        long now = nanoTime.getAsLong();
        if (asked && now - askedAt < INTERVAL.toNanos()) {
            return;
        }
        asked = true;
        askedAt = now;
        Set<String> members = others.get();
        told.keySet().retainAll(members);
        members.forEach(member -> {
            var _ = note(member, peers.askConstant(member, SUBJECT, TIMEOUT));
        });
    }

    /** Makes the members agree on a version; see {@link dev.roster.server.store.Store#agreeOn}. Thread-safe. */
    public CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent) {
        // This member's list may be old: one barrier before the others are asked, one after they have responded.
        return barrier.get().thenCompose(_ -> askAllAndRaise(version, withoutSilent));
    }

    private CompletableFuture<Void> askAllAndRaise(DataVersion version, boolean withoutSilent) {
        Map<String, CompletableFuture<Optional<MemberVersion>>> answers = new TreeMap<>();
        asked().forEach(member -> answers.put(member, note(member, peers.ask(member, SUBJECT, new byte[0], TIMEOUT))));
        CompletableFuture<Void> answered = CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new));
        return answered.thenCompose(_ -> barrier.get()).thenCompose(_ -> {
            List<String> older = answers.entrySet().stream().filter(answer -> answer.getValue().join()
                    .filter(says -> version.isAfter(says.knows())).isPresent()).map(Map.Entry::getKey).toList();
            if (!older.isEmpty()) {
                return CompletableFuture.failedFuture(new DataVersionUnknownException(version, older));
            }
            List<String> silent = answers.entrySet().stream().filter(answer -> answer.getValue().join().isEmpty())
                    .map(Map.Entry::getKey).toList();
            // A member that was added meanwhile has not been asked.
            if (!asked().equals(answers.keySet())
                    || !(silent.isEmpty() || (withoutSilent && 2 * voters(silent) <= voters(answers.keySet())))) {
                return CompletableFuture.failedFuture(new StoreUnavailableException(INTERVAL));
            }
            LOG.info("The members agree on data version {}: older versions can no longer join", version);
            return propose.apply(new RaiseDataVersion(version)).thenAccept(_ -> {});
        });
    }

    private Set<String> asked() {
        return others.get().stream().filter(member -> roles.apply(member) != Role.REPLICA).collect(Collectors.toSet());
    }

    private long voters(Collection<String> members) {
        return members.stream().filter(member -> roles.apply(member) == Role.VOTER).count();
    }

    private CompletableFuture<Optional<MemberVersion>> note(String member, CompletableFuture<byte[]> response) {
        return response.thenApply(MemberVersion::of).handle((says, error) -> {
            if (error != null) {
                told.remove(member);
                return Optional.empty();
            }
            told.put(member, says);
            return Optional.of(says);
        });
    }
}
