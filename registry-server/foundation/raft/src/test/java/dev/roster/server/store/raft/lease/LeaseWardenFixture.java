package dev.roster.server.store.raft.lease;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** A warden that leads, on a replica and a clock of the test's own. */
abstract class LeaseWardenFixture {

    static final Duration TTL = Duration.ofSeconds(30);
    static final Duration LOOK = Duration.ofMillis(100);
    static final HoldBackRules RULES = new HoldBackRules(true, 0.15, 20, Duration.ofSeconds(10),
            Duration.ofMinutes(5));

    final StateMachine replica = StateMachine.empty();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    long nanos = Long.MAX_VALUE - 1000;
    Supplier<CompletableFuture<Void>> majority = () -> CompletableFuture.completedFuture(null);
    final LeaseGracePeriod silence = new LeaseGracePeriod(() -> majority.get(), () -> nanos);
    LeaseExpirer warden = warden(RULES);

    LeaseExpirer warden(HoldBackRules rules) {
        return new LeaseExpirer(replica, this::apply, silence, () -> nanos, rules, meters);
    }

    /** Proposals wait here while it is not null. */
    @Nullable
    List<Proposal> held;

    record Proposal(Command command, CompletableFuture<CommandResult> result) {}

    CompletableFuture<CommandResult> apply(Command command) {
        if (held != null) {
            held.add(new Proposal(command, new CompletableFuture<>()));
            return held.getLast().result;
        }
        return CompletableFuture.completedFuture(replica.apply(Instant.EPOCH, command));
    }

    @BeforeEach
    void lead() {
        warden.lead(1);
    }

    static List<LeaseId> ids(int from, int to) {
        List<LeaseId> ids = new ArrayList<>();
        for (int id = from; id <= to; id++) {
            ids.add(new LeaseId(id));
        }
        return ids;
    }

    void grant(int number) {
        ids(1, number).forEach(id -> apply(new GrantLease(id, TTL)));
    }

    void pass(Duration time) {
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(LOOK)) {
            nanos += LOOK.toNanos();
            look();
        }
    }

    void look() {
        silence.beat();
        warden.tick();
    }

    int alive() {
        return replica.leases().size();
    }

    double gauge(String name) {
        return meters.get(name).gauge().value();
    }
}
