package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Of applications that are registered as they report see {@code GrayApiTest}. */
class RegisteredHealthTest {
    private final LocalStore local = new LocalStore();
    private final RegisteredHealth health = new RegisteredHealth(local.store);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void knowsNothingAgainstWhoIsNotRegistered() {
        assertThat(health.isWell(NamespaceName.DEFAULT, "orders", "orders-1")).isTrue();
    }

    @Test
    void seesAnUnhealthyInstance() {
        InstanceKey key = new InstanceKey(new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders")),
                new InstanceId("orders-1"));
        new UnhealthyInstances(local.store, local.clock, new Random(1), RegistryRules.DEFAULT).report(
                Callers.of(Role.APPLICATION), key,
                new Registration("127.0.0.1", 80, false, Registration.DEFAULT_TTL, null, Map.of()),
                List.of(new FailingIndicator("db", "")));

        assertThat(health.isWell(NamespaceName.DEFAULT, "orders", "orders-1")).isFalse();
    }

    @Test
    void knowsNothingOfNamesThatNoServiceCanHave() {
        assertThat(health.isWell(NamespaceName.DEFAULT, "Orders of today!", "orders-1")).isTrue();
        assertThat(health.isWell(NamespaceName.DEFAULT, "", "orders-1")).isTrue();
    }
}
