package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Origins;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MergedRegistrationsTest {
    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);
    private static final ForeignRegistration ORDERS = new ForeignRegistration("orders", "a", "10.0.0.7", 8080,
            List.of(), Map.of());
    private static final InstanceKey KEY = ORDERS.key(NamespaceName.DEFAULT);
    private static final InstanceKey OTHER = new InstanceKey(
            new ServiceKey(NamespaceName.DEFAULT, new ServiceName("stock")), KEY.id());
    private static final Registration UP = Origins.registration(ORDERS);
    private static final Registration DOWN = UP.withStatus(InstanceStatus.DOWN);

    @AutoClose
    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));

    @Test
    void decidesAgainWhenAnotherWasFirst() {
        catalog.merge(APPLICATION, KEY, present -> {
            if (present != null) {
                return present.registration();
            }
            catalog.register(APPLICATION, KEY, UP);
            return DOWN;
        });

        assertThat(inForce()).isEqualTo(UP);
    }

    @Test
    void writesNothingForWhatIsSoAlready() {
        catalog.merge(APPLICATION, KEY, _ -> UP);
        long revision = local.revision();
        local.pass(Duration.ofSeconds(1));

        assertThat(catalog.merge(APPLICATION, KEY, KEY, _ -> UP).replaced()).isTrue();
        catalog.amend(APPLICATION, KEY, _ -> UP);

        assertThat(local.revision()).isEqualTo(revision);
    }

    @Test
    void writesWhatOnlyALaggingReplicaTakesForUnchanged() {
        behindAChangeToDown().merge(APPLICATION, KEY, _ -> UP);
        assertThat(inForce()).isEqualTo(UP);

        behindAChangeToDown().amend(APPLICATION, KEY, _ -> UP);
        assertThat(inForce()).isEqualTo(UP);
    }

    @Test
    void removesTheDisplacedInstanceInTheSameRevision() {
        catalog.register(APPLICATION, OTHER, UP);
        long revision = local.revision();

        catalog.merge(APPLICATION, KEY, OTHER, _ -> UP);

        assertThat(inForce()).isEqualTo(UP);
        assertThat(catalog.findInstance(APPLICATION, OTHER)).isEmpty();
        assertThat(local.revision()).isEqualTo(revision + 1);
    }

    @Test
    void needsRightsOnEveryServiceThatItChanges() {
        Rights rights = Rights.of(Role.READER,
                Map.of(NamespaceName.DEFAULT, List.of(new Grant(Role.APPLICATION, Kind.SERVICES, "orders"))));
        Caller orders = new Caller("orders", rights, Caller.Means.TOKEN, "127.0.0.1", null, SecretsRight.NONE, 0);

        assertThatThrownBy(() -> catalog.merge(orders, KEY, OTHER, _ -> UP)).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> catalog.merge(orders, OTHER, _ -> UP)).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> catalog.amend(orders, OTHER, _ -> UP)).isInstanceOf(ForbiddenException.class);
        assertThat(local.revision()).isZero();
    }

    @Test
    void amendsWithoutProlongingOrReviving() {
        var leased = new Registration(UP.endpoint(), Duration.ofSeconds(10), UP.status(), UP.traits(), List.of(),
                UP.origin());
        RegisteredInstance first = catalog.register(APPLICATION, KEY, leased).instance();
        local.pass(Duration.ofSeconds(9));

        RegisteredInstance amended = catalog.amend(APPLICATION, KEY,
                present -> present.registration().withStatus(InstanceStatus.DOWN));

        assertThat(amended).isEqualTo(catalog.getInstance(APPLICATION, KEY));
        assertThat(amended.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(amended.origin("consul")).isEqualTo(UP.origin());
        assertThat(amended.registeredAt()).isEqualTo(first.registeredAt());
        local.pass(Duration.ofSeconds(1));
        assertThatThrownBy(() -> catalog.amend(APPLICATION, KEY, _ -> leased))
                .isInstanceOf(InstanceNotFoundException.class);
    }

    private Registration inForce() {
        return catalog.getInstance(APPLICATION, KEY).registration();
    }

    /** Returns the catalog of a member that sees the instance up until it asks the leader. */
    private ServiceCatalog behindAChangeToDown() {
        catalog.register(APPLICATION, KEY, UP);
        ReadView old = local.store.view();
        catalog.register(APPLICATION, KEY, DOWN);
        return new ServiceCatalog(new ForwardingStore(local.store) {
            private boolean caughtUp;

            @Override
            public ReadView view() {
                return caughtUp ? super.view() : old;
            }

            @Override
            public CompletableFuture<ReadView> linearizableView() {
                caughtUp = true;
                return super.linearizableView();
            }
        }, local.clock, new Random(2));
    }
}
