package dev.roster.server.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.cluster.Peers;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DependenciesTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final NamespaceName SPACE = NamespaceName.DEFAULT;

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final FakePeers peers = new FakePeers();
    private final Subscribers first = new Subscribers("member-1", local.clock, new Random(1),
            new SimpleMeterRegistry());
    private final Subscribers second = new Subscribers("member-2", local.clock, new Random(2),
            new SimpleMeterRegistry());
    private final ProtocolReads reads = new ProtocolReads(local.clock);
    private final Peers one = peers.join("member-1");
    private final Dependencies dependencies = new Dependencies(first,
            new ProtocolReaders(new ProtocolReads(local.clock), one),
            new HealthSurvey(local.store, new MissingServices(local.clock), new LostConnections(local.clock),
                    new InstanceHistory(local.store, local.clock)),
            one);

    @BeforeEach
    void furnish() {
        Peers two = peers.join("member-2");
        new Dependencies(second, new ProtocolReaders(reads, two),
                new HealthSurvey(local.store, new MissingServices(local.clock), new LostConnections(local.clock),
                        new InstanceHistory(local.store, local.clock)),
                two);
        register("checkout", "Checkout-0", "10.0.0.1");
        register("checkout", "same", "10.0.0.2");
        register("orders", "same", "10.0.0.2");
        follow(first, "default:checkout", "a", "10.0.0.9", "orders");
        follow(second, "shop", "Checkout-0", "10.0.0.9", "orders");
        follow(second, "shop", "b", "10.0.0.1", "orders");
        follow(first, "shop", "same", "10.0.0.2", "orders");
        follow(first, "default:orders", "c", "10.0.0.2", "mail");
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void attributesProtocolClientsOfOtherMembersByApplicationOrHost() {
        ProtocolReads.Recorder client = reads.by("nacos",
                new Caller("shop", Role.READER, Caller.Means.TOKEN, "10.0.0.1", null));
        AccessScope pay = AccessScope.of(AccessScope.Kind.SERVICES, SPACE, "pay");
        client.watch(pay, "providers:Pay");
        client.declaring("orders", null).read(pay);
        client.declaring("batch", null).read(pay);
        client.read(AccessScope.of(AccessScope.Kind.SERVICES, SPACE, "checkout"));

        assertThat(list(EDITOR, new ServiceName("pay"))).containsExactly("service checkout > pay 1",
                "service orders > pay 1", "caller shop > pay 1");
        assertThat(list(EDITOR, null)).contains("caller shop > checkout 1");
        assertThat(dependencies.list(EDITOR, SPACE, null, 100).originalNames()).containsEntry("pay", "providers:Pay");
        assertThat(list(Callers.reading(AccessScope.Kind.SERVICES, "orders"), null))
                .noneMatch(edge -> edge.contains("pay"));
    }

    @Test
    void knowsServicesByTokenIdOrHostAtAllMembers() {
        assertThat(list(EDITOR, null)).containsExactly("service orders > mail 1", "service checkout > orders 3",
                "caller shop > orders 1");
        assertThat(list(EDITOR, new ServiceName("checkout"))).containsExactly("service checkout > orders 3");
    }

    @Test
    void saysWhatIsMissing() {
        peers.silent.add("member-2");

        assertThat(dependencies.list(EDITOR, SPACE, null, 3).unheard()).containsExactly("member-2");
        assertThat(dependencies.list(EDITOR, SPACE, null, 3).complete()).isTrue();
        assertThat(dependencies.list(EDITOR, SPACE, null, 2).complete()).isFalse();
    }

    @Test
    void tellsOfOtherServicesNoMoreThanTheListOfSubscribers() {
        Caller team = Callers.reading(AccessScope.Kind.SERVICES, "orders");

        assertThat(list(team, null)).containsExactly("caller default:checkout > orders 1", "caller shop > orders 3");
        assertThatThrownBy(() -> list(team, new ServiceName("checkout"))).isInstanceOf(ForbiddenException.class);
    }

    private List<String> list(Caller caller, @Nullable ServiceName around) {
        return dependencies.list(caller, SPACE, around, 100).streams().stream()
                .map(one -> (one.getKey().registered() ? "service " : "caller ") + one.getKey().follower() + " > "
                        + one.getKey().service() + " " + one.getValue())
                .toList();
    }

    private static void follow(Subscribers member, String caller, String name, String address, String service) {
        member.connect(new Caller(caller, Role.READER, Caller.Means.TOKEN, address, null), new SubscriberName(name),
                List.of(new ServiceKey(SPACE, new ServiceName(service))), 0);
    }

    private void register(String service, String id, String host) {
        catalog.register(EDITOR, new InstanceKey(new ServiceKey(SPACE, new ServiceName(service)), new InstanceId(id)),
                new Registration(new Endpoint(host, 1, false, Map.of()), null, InstanceStatus.UP,
                        new Traits(null, null, null, Set.of(), 1, Map.of()), List.of()));
    }
}
