package dev.roster.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.InstanceAction;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InstanceHistoryTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final NamespaceName SPACE = NamespaceName.DEFAULT;

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final InstanceHistory history = new InstanceHistory(local.store, local.clock, 102);

    @BeforeEach
    void follow() {
        history.follow();
    }

    @AfterEach
    void close() {
        history.close();
        local.close();
    }

    @Test
    void tellsWhoCameChangedAndLeft() {
        Instant begin = local.clock.instant();
        InstanceKey key = register("orders", "a", InstanceStatus.UP, "1");
        register("orders", "a", InstanceStatus.UP, "1");
        register("orders", "a", InstanceStatus.UP, "2");
        new OperatorActions(local.store, local.clock).apply(EDITOR, key, new InstanceAction.Overrule(
                new OperatorOverride(null, 0.5, Map.of(), "ticket 4711", EDITOR.name(), local.clock.instant())));
        register("orders", "a", InstanceStatus.DOWN, "2");
        local.pass(Duration.ofHours(2));
        catchUp();

        assertThat(of("orders").since()).isEqualTo(begin);
        assertThat(of("orders").changes())
                .extracting(one -> one.kind() + " " + one.before() + " " + one.status() + " " + one.version())
                .containsExactly("LEFT DOWN DOWN 2", "STATUS UP DOWN 2", "WEIGHT UP UP 2", "REGISTERED UP UP 2",
                        "REGISTERED null UP 1");
        assertThat(of("orders").changes().get(2).detail()).isEqualTo("ticket 4711");
    }

    @Test
    void saysUpToWhenItHasForgotten() {
        register("quiet", "a", InstanceStatus.UP, "1");
        register("quiet", "b", InstanceStatus.UP, "1");
        Instant quiet = local.clock.instant();
        for (int i = 0; i <= InstanceHistory.MAX_OF_A_SERVICE; i++) {
            register("busy", "i" + i, InstanceStatus.UP, "1");
        }
        catchUp();

        assertThat(of("busy").changes()).hasSize(InstanceHistory.MAX_OF_A_SERVICE);
        assertThat(of("busy").since()).isEqualTo(quiet.plusSeconds(1));
        assertThat(of("quiet")).isEqualTo(new InstanceHistory.Remembered(quiet, List.of()));
    }

    private void catchUp() {
        register("last", "a", InstanceStatus.UP, "1");
        assertThat(of("last").changes()).isNotEmpty();
    }

    private InstanceHistory.Remembered of(String service) {
        return history.of(EDITOR, new ServiceKey(SPACE, new ServiceName(service)));
    }

    private InstanceKey register(String service, String id, InstanceStatus status, String version) {
        local.pass(Duration.ofSeconds(1));
        InstanceKey key = new InstanceKey(new ServiceKey(SPACE, new ServiceName(service)), new InstanceId(id));
        catalog.register(EDITOR, key,
                new Registration(new Endpoint("10.0.0.1", 1, false, Map.of()), Duration.ofHours(1), status,
                        new Traits(null, null, version, Set.of(), 1, Map.of()), List.of()));
        history.follow();
        return key;
    }
}
