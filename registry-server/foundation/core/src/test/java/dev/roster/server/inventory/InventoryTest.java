package dev.roster.server.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.inventory.AgentInventory.State;
import dev.roster.server.inventory.MemberReply.Status;
import dev.roster.server.inventory.ProtocolClients.Activity;
import dev.roster.server.inventory.ProtocolClients.ClientId;
import dev.roster.server.inventory.ProtocolInventory.Client;
import dev.roster.server.inventory.ProtocolInventory.Listener;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InventoryTest {
    private static final Caller READER = user("ann", Role.READER);
    private static final ListingQuery ALL = new ListingQuery("", 0, 100);
    private static final Listener NACOS = new Listener("nacos", "shop", List.of(8848, 9848), "https://a:8848", true);

    private final MovableClock clock = new MovableClock();
    private final FakePeers peers = new FakePeers();
    private final List<ClusterMember> members = new ArrayList<>();
    private final ClusterView cluster = () -> new ClusterState(null, "a", null, 1, 1, members, 1, true);
    private final Member a = join("a");
    private final Member b = join("b");

    private record Member(ProtocolClients clients, ProtocolInventory protocols, AgentInventory agents) {}

    @Test
    void sumsAClientOverTheMembers() {
        Instant first = clock.instant();
        a.clients().noteCall("nacos", "orders", "192.0.2.1").streamOpened();
        clock.advance(Duration.ofSeconds(5));
        b.clients().noteCall("nacos", "orders", "192.0.2.1").noteDenial();
        b.clients().noteCall("nacos", null, "192.0.2.2");

        ProtocolInventory.Listing all = a.protocols().list(READER, "nacos", new ListingQuery(" ORD", 0, 100));

        assertThat(all.clients()).containsExactly(new Client("nacos",
                new Activity(new ClientId("orders", "192.0.2.1"), first, clock.instant(), 2, 1, 1), List.of("a", "b")));
        assertThat(all.protocols().getFirst().listeners()).isEqualTo(Map.of("a", NACOS, "b", NACOS));
        assertThat(all.protocols().getFirst().clients()).isEqualTo(2);
        assertThat(a.protocols().list(READER, "etcd", ALL).total()).isZero();
    }

    @Test
    void forgetsIdleClientsAndSaysWhenItHadNoRoom() {
        b.clients().noteCall("nacos", "watcher", "192.0.2.1").streamOpened();
        for (int i = 0; i < ProtocolClients.MAX_CLIENTS; i++) {
            b.clients().noteCall("nacos", "fleet", "2001:db8::" + i);
        }
        ProtocolInventory.Listing full = a.protocols().list(READER, "", ALL);
        assertThat(full.total()).isEqualTo(ProtocolClients.MAX_CLIENTS);
        assertThat(full.protocols().getFirst().incomplete()).isTrue();
        b.clients().noteCall("nacos", "another", "192.0.2.1");
        assertThat(a.protocols().list(READER, "", ALL).total()).isEqualTo(ProtocolClients.MAX_CLIENTS + 1);

        clock.advance(ProtocolClients.KEPT.plusSeconds(1));
        b.clients().noteCall("nacos", "late", "192.0.2.1");

        ProtocolInventory.Listing later = a.protocols().list(READER, "", ALL);
        assertThat(later.clients()).extracting(one -> one.activity().id().user()).containsExactly("late", "watcher");
        assertThat(later.protocols().getFirst().incomplete()).isFalse();
    }

    @Test
    void namesMembersThatDoNotRespond() {
        members.add(new ClusterMember("unreachable", null, true, false, null, null));
        peers.silent.add("b");

        assertThat(a.agents().list(READER, ALL).members()).isEqualTo(a.protocols().list(READER, "", ALL).members())
                .extracting(MemberReply::status)
                .containsExactly(Status.RESPONDED, Status.NO_RESPONSE, Status.NO_RESPONSE);
    }

    @Test
    void judgesAnAgentByItsNewestReportAtAnyMember() {
        a.agents().add(READER, report("moved", 0, false));
        a.agents().add(READER, report("silent", 0, false));
        b.agents().add(READER, report("stopped", 0, true));
        clock.advance(AgentInventory.SILENT_AFTER.plusSeconds(1));
        b.agents().add(READER, report("moved", 0, false));
        b.agents().add(READER, report("troubled", 2, false));

        AgentInventory.Listing all = a.agents().list(READER, ALL);

        assertThat(all.agents()).extracting(one -> one.last().report(), AgentInventory.Agent::state).containsExactly(
                tuple(report("silent", 0, false), State.SILENT), tuple(report("troubled", 2, false), State.DEGRADED),
                tuple(report("moved", 0, false), State.RUNNING), tuple(report("stopped", 0, true), State.STOPPED));
        assertThat(all.inNeed()).isEqualTo(2);
        clock.advance(AgentInventory.KEPT.plusSeconds(1));
        assertThat(a.agents().list(READER, ALL).total()).isZero();
    }

    @Test
    void letsNoUserReplaceOrCrowdOutTheAgentsOfAnother() {
        b.agents().add(READER, report("web", 0, false));
        Caller noisy = user("noisy", Role.READER);
        for (int i = 0; i < AgentInventory.MAX_AGENTS; i++) {
            b.agents().add(noisy, report("host-" + i, 0, false));
        }
        b.agents().add(noisy, report("web", 0, true));

        assertThat(a.agents().list(READER, ALL).total()).isEqualTo(AgentInventory.MAX_AGENTS);
        AgentInventory.Listing own = a.agents().list(READER, new ListingQuery("ann", 0, 100));
        assertThat(own.agents()).extracting(AgentInventory.Agent::state).containsExactly(State.RUNNING);
        assertThat(own.incomplete()).isTrue();
        assertThatThrownBy(() -> b.agents().add(user("eve", Role.NONE), report("web", 0, false)))
                .isInstanceOf(ForbiddenException.class);
    }

    private Member join(String id) {
        members.add(new ClusterMember(id, null, true, true, "0.2.0", 2));
        var own = peers.join(id);
        ProtocolClients clients = new ProtocolClients(clock);
        return new Member(clients, new ProtocolInventory(own, cluster, () -> List.of(NACOS), clients),
                new AgentInventory(own, cluster, clock));
    }

    private static AgentReport report(String host, int troubles, boolean stopped) {
        return new AgentReport(host, 7400, "0.2.0", 3, null, 0, 2, troubles, stopped);
    }

    private static Caller user(String name, Role role) {
        return new Caller(name, role, Caller.Means.TOKEN, "127.0.0.1", null);
    }
}
