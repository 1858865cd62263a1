package dev.roster.server.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.cluster.Peers;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SubscriberCountsTest {
    private static final Caller READER = Callers.of(Role.READER);
    private static final ServiceName ORDERS = new ServiceName("orders");
    private static final ServiceName MAIL = new ServiceName("mail");

    private final FakePeers peers = new FakePeers();
    private final Subscribers first = subscribers("member-1");
    private final Subscribers second = subscribers("member-2");
    private final SubscriberCounts followers = counts(first, peers.join("member-1"));

    @Test
    void countsStreamsAtAllMembersThatAnswer() {
        counts(second, peers.join("member-2"));
        follow(first, ORDERS);
        follow(second, ORDERS);
        follow(second, MAIL);

        assertThat(followers.count(READER, NamespaceName.DEFAULT, List.of(ORDERS, MAIL)))
                .isEqualTo(new SubscriberCounts.Counts(Map.of(ORDERS, 2, MAIL, 1), Set.of()));

        peers.silent.add("member-2");
        assertThat(followers.count(READER, NamespaceName.DEFAULT, List.of(ORDERS, MAIL)))
                .isEqualTo(new SubscriberCounts.Counts(Map.of(ORDERS, 1, MAIL, 0), Set.of("member-2")));
    }

    private static SubscriberCounts counts(Subscribers own, Peers member) {
        return new SubscriberCounts(own, new ProtocolReaders(new ProtocolReads(new MovableClock()), member), member);
    }

    private static void follow(Subscribers member, ServiceName service) {
        member.connect(READER, null, List.of(new ServiceKey(NamespaceName.DEFAULT, service)), 0);
    }

    private static Subscribers subscribers(String member) {
        return new Subscribers(member, new MovableClock(), new Random(1), new SimpleMeterRegistry());
    }
}
