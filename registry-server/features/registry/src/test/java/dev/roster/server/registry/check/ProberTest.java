package dev.roster.server.registry.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lets time pass in steps of a second; calls are made when the test says so. */
class ProberTest {
    private static final Caller CALLER = Callers.of(Role.APPLICATION);
    private static final ServiceKey SERVICE = new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders"));

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final AtomicInteger made = new AtomicInteger();
    private final Queue<Runnable> calls = new ArrayDeque<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private CheckStatus next = CheckStatus.PASSING;
    private String said = "said";
    private final Prober prober = new Prober(new InstanceHealth(local.store, local.clock, new Random(2)),
            new CheckHeaders(local.store, null), (_, _) -> {
                made.incrementAndGet();
                return new Result(next, said);
            }, this::nanos, new Random(3), calls::add, meters);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void makesEachCheckOncePerInterval() {
        for (int i = 0; i < 10; i++) {
            register("i" + i, 1, 1);
        }

        step(10);
        assertThat(made.get()).as("each begins within the first interval").isBetween(9, 10);
        int before = made.get();
        step(60);
        assertThat(made.get() - before).isEqualTo(60);
        assertThat(meters.counter("roster.registry.checks.made").count()).isEqualTo(made.get());
    }

    @Test
    void doesNotBeginAllAtOnce() {
        for (int i = 0; i < 100; i++) {
            register("i" + i, 1, 1);
        }

        int most = 0;
        for (int i = 0; i < 10; i++) {
            int before = made.get();
            step(1);
            most = Math.max(most, made.get() - before);
        }
        assertThat(most).isLessThan(30);
    }

    @Test
    void changesTheStatusAfterEnoughResultsInARow() {
        register("i1", 2, 3);
        step(10);
        assertThat(status("i1")).as("one success of two").isEqualTo(InstanceStatus.DOWN);
        step(10);
        assertThat(status("i1")).isEqualTo(InstanceStatus.UP);
        long revision = local.revision();
        step(30);
        assertThat(local.revision()).as("nothing has changed").isEqualTo(revision);

        next = CheckStatus.CRITICAL;
        step(20);
        assertThat(status("i1")).as("two failures of three").isEqualTo(InstanceStatus.UP);
        step(10);
        assertThat(status("i1")).isEqualTo(InstanceStatus.DOWN);
        assertThat(instance("i1").checks().getFirst().output()).isEqualTo("said");
    }

    @Test
    void saysWhyACheckHasNeverPassed() {
        next = CheckStatus.CRITICAL;
        said = "Connection refused";
        register("i1", 2, 3);
        CheckState registered = state("i1");
        assertThat(registered.output()).isEqualTo("has not passed yet");

        step(10);

        assertThat(state("i1").output()).as("after the first of three failures").isEqualTo("Connection refused");
        assertThat(state("i1").since()).isEqualTo(registered.since());
    }

    @Test
    void followsTheReasonOnceAMinute() {
        next = CheckStatus.CRITICAL;
        register("i1", 1, 1);
        step(10);
        long revision = local.revision();
        step(120);
        assertThat(local.revision()).as("the same reason is written once").isEqualTo(revision);

        for (int i = 0; i < 30; i++) {
            said = "refused " + i;
            step(10);
        }

        assertThat(local.revision() - revision).as("in five minutes").isBetween(4L, 6L);
        assertThat(state("i1").output()).startsWith("refused 2");
        assertThat(state("i1").status()).isEqualTo(CheckStatus.CRITICAL);
    }

    @Test
    void leavesTheReasonAloneWhenAnotherMemberTakesOver() {
        next = CheckStatus.CRITICAL;
        register("i1", 1, 1);
        step(10);
        long revision = local.revision();
        Prober other = new Prober(new InstanceHealth(local.store, local.clock, new Random(4)),
                new CheckHeaders(local.store, null),
                (_, _) -> new Result(next, said), this::nanos, new Random(5), Runnable::run, meters);

        for (int i = 0; i < 30; i++) {
            local.clock.advance(Duration.ofSeconds(1));
            other.tick(List.of(instance("i1")));
        }
        assertThat(local.revision()).isEqualTo(revision);

        said = "GET /health: 404";
        for (int i = 0; i < 10; i++) {
            local.clock.advance(Duration.ofSeconds(1));
            other.tick(List.of(instance("i1")));
        }
        assertThat(state("i1").output()).isEqualTo("GET /health: 404");
    }

    @Test
    void waitsForOneCallBeforeTheNext() {
        register("i1", 1, 1);
        for (int i = 0; i < 100; i++) {
            tick();
        }

        assertThat(calls).as("the first is not over").hasSize(1);
        calls.remove().run();
        tick();
        assertThat(calls).hasSize(1);
    }

    @Test
    void makesOnlySoManyCallsAtATime() {
        for (int i = 0; i < Prober.MAX_CALLS + 10; i++) {
            register("i" + i, 1, 1);
        }
        for (int i = 0; i < 20; i++) {
            tick();
        }

        assertThat(calls).hasSize(Prober.MAX_CALLS);
        calls.remove().run();
        tick();
        assertThat(calls).hasSize(Prober.MAX_CALLS);

        for (ServiceKey other : List.of(new ServiceKey(NamespaceName.DEFAULT, new ServiceName("stock")),
                new ServiceKey(new NamespaceName("prod"), SERVICE.name()))) {
            InstanceKey key = new InstanceKey(other, new InstanceId("i0"));
            catalog.register(CALLER, key, instance("i0").registration());
            for (int i = 0; i < 11; i++) {
                local.clock.advance(Duration.ofSeconds(1));
                prober.tick(List.of(catalog.getInstance(CALLER, key)));
            }
        }
        assertThat(calls).as("those of other services").hasSize(Prober.MAX_CALLS + 2);
    }

    @Test
    void everyCheckGetsItsTurnWhileCallsHang() {
        next = CheckStatus.CRITICAL;
        for (int i = 0; i < 2 * Prober.MAX_CALLS; i++) {
            register("i" + i, 1, 1);
        }

        for (int timeout = 0; timeout < 3; timeout++) {
            for (int second = 0; second < 20; second++) {
                tick();
            }
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
        }

        assertThat(catalog.getService(CALLER, SERVICE).instances().stream()
                .filter(one -> one.checks().getFirst().output().equals(said)).count()).isEqualTo(2 * Prober.MAX_CALLS);
    }

    @Test
    void takesNoResultOfAnInstanceThatIsGone() {
        register("i1", 1, 1);
        while (calls.isEmpty()) {
            tick();
        }
        catalog.deregister(CALLER, new InstanceKey(SERVICE, new InstanceId("i1")));

        calls.remove().run();

        assertThat(catalog.findInstance(CALLER, new InstanceKey(SERVICE, new InstanceId("i1")))).isEmpty();
        tick();
        assertThat(calls).isEmpty();
    }

    private void step(int seconds) {
        for (int i = 0; i < seconds; i++) {
            tick();
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
        }
    }

    private void tick() {
        local.clock.advance(Duration.ofSeconds(1));
        List<RegisteredInstance> own = catalog.findInstance(CALLER, new InstanceKey(SERVICE, new InstanceId("i0")))
                .or(() -> catalog.findInstance(CALLER, new InstanceKey(SERVICE, new InstanceId("i1"))))
                .map(_ -> catalog.getService(CALLER, SERVICE).instances()).orElse(List.of());
        prober.tick(own);
    }

    private long nanos() {
        return local.clock.instant().toEpochMilli() * 1_000_000;
    }

    private void register(String id, int successes, int failures) {
        CheckMethod.Schedule schedule = new CheckMethod.Schedule(Duration.ofSeconds(10), Duration.ofSeconds(10),
                successes, failures);
        Check check = new Check(new CheckId("port"), new CheckMethod.Tcp(null, schedule),
                CheckStatus.CRITICAL, null);
        catalog.register(CALLER, new InstanceKey(SERVICE, new InstanceId(id)), new Registration(
                new Endpoint("127.0.0.1", 1, false, Map.of()), null, InstanceStatus.UP, Traits.NONE, List.of(check)));
    }

    private RegisteredInstance instance(String id) {
        return catalog.getInstance(CALLER, new InstanceKey(SERVICE, new InstanceId(id)));
    }

    private CheckState state(String id) {
        return instance(id).checks().getFirst();
    }

    private InstanceStatus status(String id) {
        return instance(id).status();
    }
}
