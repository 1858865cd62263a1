package dev.roster.server.rollout.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.SharedReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayRelease.Status;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.gray.PlannedGrayReleases;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.rollout.analysis.RegisteredHealth;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Over a thousand gray releases run at once, each on one to ten simulated instances that report to two members. The instances
 * themselves note what they have run.
 */
class RandomGrayReleasesTest extends TwoMembers {
    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());
    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final Duration BAKE = Duration.ofSeconds(8);

    private final Random random = new Random(SEED);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RegisteredHealth health = new RegisteredHealth(local.store, instances, lost);
    private final DeliveryReports leader = new DeliveryReports(local.store, "a", health, local.clock, meters);
    private final DeliveryReports follower = new DeliveryReports(local.store, "b", health, local.clock,
            new SimpleMeterRegistry());
    private final SharedReports shared = new SharedReports(local.store, follower, "b", random, () -> false, meters);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters,
            SecretVault.closed(local.store, local.clock), Upstream.NONE, null, new PlannedGrayReleases(leader), null);
    private final GrayReleases grays = new GrayReleases(local.store, releases,
            new ChangeSetPublisher(local.store, releases, local.clock), leader, local.clock);
    private final GrayDriver driver = new GrayDriver(grays, leader,
            new GrayAnalysis(local.store, a.served, _ -> Optional.empty(), queries, stalls, local.clock), local.clock,
            new AuditLog(), Runnable::run, meters);
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, random);
    private final Map<InstanceKey, Instant> closed = new HashMap<>();

    /** What the new version does to an instance. */
    private enum Effect {
        NONE, REJECTED, CRASHES_AT_ONCE, CRASHES_LATER, FREEZES_LATER
    }

    @Test
    void noneIsPromotedUntriedAndNoGoodOneWaitsUnnoticed() {
        List<Application> all = IntStream.range(0, 1100).mapToObj(Application::new).toList();
        for (int second = 0; second < 20; second += 2) {
            pass(all, 2);
        }
        all.forEach(Application::start);
        for (int second = 0; second < 260; second += 2) {
            pass(all.stream().filter(one -> one.release().isActive()).toList(), 2);
        }

        Set<NamespaceName> stalled = stalls.current().stream().map(Stalls.Stall::namespace).collect(Collectors.toSet());
        for (Application one : all) {
            Status status = one.release().status();
            String history = "seed " + SEED + ", " + one.effect + ", " + one.instances.size() + " instances, "
                    + one.release();
            if (one.effect != Effect.NONE) {
                assertThat(status).as(history).isIn(
                        one.isNoticed() ? Set.of(Status.ROLLED_BACK) : Set.of(Status.ROLLED_BACK, Status.RUNNING));
            } else {
                assertThat(status).as(history)
                        .isIn(one.stopped ? Set.of(Status.PROMOTED, Status.RUNNING) : Set.of(Status.PROMOTED));
            }
            if (status == Status.PROMOTED) {
                assertThat(one.instances).as(history).anyMatch(instance -> instance.secondsWithIt >= BAKE.toSeconds());
            }
            if (status == Status.RUNNING) {
                assertThat(stalled).as(history).contains(one.item.namespace());
            }
        }
        Map<String, Long> outcomes = all.stream().collect(
                Collectors.groupingBy(one -> one.effect + " " + one.release().status(), TreeMap::new,
                        Collectors.counting()));
        System.out.println(outcomes);
    }

    private void pass(List<Application> all, int seconds) {
        local.pass(Duration.ofSeconds(seconds));
        all.forEach(one -> one.instances.forEach(instance -> instance.live(seconds)));
        lost.replace("a", closed.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey,
                        one -> Duration.between(one.getValue(), local.clock.instant()))));
        // A real round lasts a second, and shares 200 items.
        IntStream.range(0, 6).forEach(_ -> shared.tick());
        driver.round();
    }

    private final class Application {
        final ItemKey item;
        final Effect effect = random.nextBoolean() ? Effect.NONE : Effect.values()[1 + random.nextInt(4)];
        final boolean registers = random.nextInt(5) > 0;
        final boolean repeatsWhenAsked = random.nextInt(4) > 0;
        final List<Instance> instances;
        boolean started;
        boolean stopped;

        Application(int number) {
            item = new ItemKey(new NamespaceName("n" + number), new ItemName("orders"));
            releases.publish(ADMIN, item, new Publication(DocumentFormat.YAML, "size: 1", null),
                    new Expectation.Absent());
            instances = IntStream.rangeClosed(0, random.nextInt(10)).mapToObj(i -> new Instance(this, i)).toList();
        }

        void start() {
            Publication next = new Publication(DocumentFormat.YAML, "size: 2", null);
            int kind = random.nextInt(4);
            new NamespaceRules(local.store).set(ADMIN, item.namespace(), 0,
                    new RolloutPolicy(false, 0, false, false, Duration.ofMinutes(1),
                            kind == 0
                                    ? List.of(new RolloutPolicy.Step(10, BAKE), new RolloutPolicy.Step(50, BAKE))
                                    : List.of(),
                            null, null, 0));
            GrayStep first = new GrayStep(kind == 1 ? Set.of("i0") : Set.of(), List.of(),
                    kind == 2 ? Map.of("zone", "0") : Map.of(), kind == 1 ? null : 10, BAKE);
            if (kind == 0) {
                releases.publish(ADMIN, item, next, new Expectation.Version(1));
            } else {
                grays.start(ADMIN, item, 1L, next, new GrayRelease.GrayPlan(
                        List.of(first, new GrayStep(Set.of(), List.of(), Map.of(), 25, BAKE)), true, 0, 0, 0));
            }
            started = true;
        }

        GrayRelease release() {
            return grays.get(ADMIN, item, 2);
        }

        boolean isNoticed() {
            return !stopped && (effect == Effect.REJECTED || (registers && effect == Effect.CRASHES_LATER));
        }
    }

    private final class Instance {
        final Application application;
        final InstanceKey key;
        final GrayClient client;
        final DeliveryReports member = random.nextBoolean() ? leader : follower;
        boolean runs = true;
        long version;
        int secondsWithIt;
        Instant nextReport = Instant.MIN;

        Instance(Application application, int number) {
            this.application = application;
            key = new InstanceKey(new ServiceKey(application.item.namespace(), ORDERS.name()),
                    new InstanceId("i" + number));
            client = new GrayClient("i" + number, null, Map.of("zone", "" + number % 2));
            if (application.registers) {
                catalog.register(ADMIN, key,
                        new Registration("127.0.0.1", 80 + number, false, Duration.ofHours(1), null, Map.of()));
            }
        }

        void live(int seconds) {
            if (!runs) {
                return;
            }
            long fetched = grays.getRelease(ADMIN, application.item, client).entry().version();
            secondsWithIt += version == 2 && fetched == 2 ? seconds : 0;
            Effect effect = fetched == 2 ? application.effect : Effect.NONE;
            if (effect == Effect.CRASHES_AT_ONCE || (effect == Effect.CRASHES_LATER && secondsWithIt >= 4)) {
                runs = false;
                closed.put(key, local.clock.instant());
            } else if (effect == Effect.FREEZES_LATER && secondsWithIt >= 4) {
                runs = false;
            } else if (application.started && application.registers && random.nextInt(1000) == 0) {
                runs = false;
                application.stopped = true;
                catalog.deregister(ADMIN, key);
            } else if (fetched != version || !local.clock.instant().isBefore(nextReport)) {
                version = fetched;
                report(effect == Effect.REJECTED);
            }
        }

        private void report(boolean rejects) {
            ClientReport report = new ClientReport(application.item.namespace(), new ClientName(key.id().value()),
                    "orders", true,
                    List.of(new ItemReport(application.item.name(), version, rejects ? 1 : version,
                            rejects ? List.of(new ClientReport.BindingError("size", "too large")) : List.of())),
                    application.registers ? "orders" : null, application.registers ? key.id().value() : null);
            assertThat(member.add(ADMIN, report)).isTrue();
            nextReport = local.clock.instant()
                    .plus(application.repeatsWhenAsked ? grays.nextReport(report) : Duration.ofMinutes(1));
        }
    }
}
