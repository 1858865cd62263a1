package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.gray.PlannedGrayReleases;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.stream.IntStream;

/** Sets up default plans for tests. */
public final class DefaultPlans {

    private DefaultPlans() {}

    public static ConfigReleases releases(LocalStore local, SecretVault vault) {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        return new ConfigReleases(local.store, local.clock, meters, vault, Upstream.NONE, null,
                new PlannedGrayReleases(new DeliveryReports(local.store, "a", local.clock, meters)), null);
    }

    public static void set(LocalStore local, NamespaceName namespace, Duration bake, int... percentages) {
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), namespace, 0,
                new RolloutPolicy(false, 0, false, false,
                        Duration.ofMinutes(1),
                        IntStream.of(percentages).mapToObj(one -> new RolloutPolicy.Step(one, bake)).toList(), null,
                        null, 0));
    }
}
