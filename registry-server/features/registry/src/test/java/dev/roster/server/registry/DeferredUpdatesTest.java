package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeferredUpdatesTest {
    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private Instant now = Instant.ofEpochSecond(1);
    private final DeferredUpdates updates = new DeferredUpdates(local.store, () -> now);

    @BeforeEach
    void register() {
        catalog.register(APPLICATION, key("orders", "present"),
                new Registration("127.0.0.1", 8080, false, Duration.ofSeconds(10), null, Map.of()));
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void readsTheFirstFormatUntilItExpires() {
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("registry-deferred/default/orders!a"),
                Value.of(HexFormat.of().parseHex("010200027b7d"))))));
        assertThat(updates.find(key("orders", "a"))).contains("{}");

        now = now.plus(DeferredUpdates.LIFETIME);

        assertThat(updates.find(key("orders", "a"))).isEmpty();
    }

    @Test
    void keepsNothingForAnUnknownServiceOrAReader() {
        assertThat(updates.put(APPLICATION, key("unknown", "a"), "{}")).isFalse();
        assertThatThrownBy(() -> updates.put(Callers.of(Role.READER), key("orders", "a"), "{}"))
                .isInstanceOf(ForbiddenException.class);
        assertThat(local.store.view().count(RegistryKeys.deferred())).isZero();
    }

    @Test
    void keepsNothingForAnInstanceThatHasRegisteredMeanwhile() {
        assertThat(updates.put(APPLICATION, key("orders", "present"), "{}")).isFalse();
        assertThat(updates.find(key("orders", "present"))).isEmpty();
    }

    @Test
    void atTheLimitOnlyReplacesUntilOthersExpire() {
        for (int i = 0; i < DeferredUpdates.MAX_UPDATES; i++) {
            assertThat(updates.put(APPLICATION, key("orders", "i" + i), "{}")).isTrue();
        }
        assertThat(updates.put(APPLICATION, key("orders", "late"), "{}")).isFalse();
        assertThat(updates.put(APPLICATION, key("orders", "i0"), "{}")).isTrue();

        now = now.plus(DeferredUpdates.LIFETIME);

        assertThat(updates.put(APPLICATION, key("orders", "late"), "{}")).isTrue();
        assertThat(local.store.view().count(RegistryKeys.deferred())).isLessThan(DeferredUpdates.MAX_UPDATES);
    }

    private static InstanceKey key(String service, String id) {
        return new InstanceKey(new ServiceKey(NamespaceName.DEFAULT, new ServiceName(service)), new InstanceId(id));
    }
}
