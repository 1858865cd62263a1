package dev.roster.server.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.federation.DataCenterLink;
import dev.roster.api.federation.DataCenterLink.State;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.server.cluster.FakePeers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkWatchTest {
    private static final Partner EAST = Partner.follower("east");

    @AutoClose
    private final Site east = new Site("east");
    @AutoClose
    private final Site west = new Site("west");
    private final Topology followed = new Topology("west", List.of(), Map.of("east", "the-reader"), Site.BROKEN_AFTER);

    @BeforeEach
    void follow() {
        east.follow(west);
    }

    @Test
    void saysSinceWhenALinkIsBrokenAndStoresThatOnce() {
        assertThat(east.first().link().state()).isEqualTo(State.CONNECTING);
        east.settle();
        Instant lastHeard = east.local.clock.instant();
        east.cut.add("west");
        east.local.pass(Duration.ofSeconds(15));
        east.settle();
        long revision = east.local.revision();
        east.local.pass(Duration.ofSeconds(45));
        east.settle();

        assertThat(east.first().link())
                .isEqualTo(new DataCenterLink("west", State.BROKEN, lastHeard, Duration.ofMinutes(1),
                        Duration.ofMinutes(1), "the line is cut"));
        assertThat(east.meters.get("roster.federation.silent").tag("datacenter", "west").gauge().value()).isEqualTo(60);
        assertThat(east.local.revision()).isEqualTo(revision);
        LinkWatch restarted = new LinkWatch(east.store, east.topology,
                new LastContacts(new FakePeers().join("m1"), () -> 0), east.local.clock);
        restarted.round();
        assertThat(restarted.link(Partner.followed("west"))).isEqualTo(east.first().link());

        east.cut.clear();
        east.settle();
        assertThat(east.first().link()).isEqualTo(
                new DataCenterLink("west", State.CONNECTED, east.local.clock.instant(), Duration.ZERO, Duration.ZERO,
                        null));
    }

    @Test
    void isInUseWithoutSettingsUntilTheLeftoversAreGone() {
        east.settle();
        LinkWatch unlinked = new LinkWatch(east.store, new Topology("east", List.of(), Map.of(), Site.BROKEN_AFTER),
                new LastContacts(new FakePeers().join("m1"), () -> 0), east.local.clock);

        unlinked.listen();
        assertThat(unlinked.isInUse()).isTrue();
        unlinked.round();
        assertThat(unlinked.isInUse()).isFalse();
        assertThat(east.watch.isInUse()).as("with settings").isTrue();
    }

    @Test
    void measuresLagWithoutTheOtherClockAndWithoutTheWait() throws InterruptedException {
        west.local.clock.advance(Duration.ofHours(5));
        east.settle();

        east.link(west, request -> {
            FollowedChanges answer = west.answer(request);
            east.local.clock.advance(Duration.ofMillis(1080));
            return new FollowedChanges("west", answer.position(), false, true, Duration.ofSeconds(1), List.of(),
                    List.of(), List.of());
        }).round();

        assertThat(east.first().link().lag()).isEqualTo(Duration.ofMillis(80));
    }

    @Test
    void theLeaderOfTheFollowedClusterHearsOfAFollowerThroughAnyMember() {
        FakePeers peers = new FakePeers();
        AtomicLong nanos = new AtomicLong();
        LastContacts asked = new LastContacts(peers.join("m2"), () -> nanos.get() + 777_000_000_000L);
        LinkWatch leader = new LinkWatch(west.store, followed, new LastContacts(peers.join("m1"), nanos::get),
                west.local.clock);
        Instant heard = west.local.clock.instant();

        asked.heard(EAST, Duration.ofMillis(20), List.of());
        leader.round();
        assertThat(leader.link(EAST)).isEqualTo(
                new DataCenterLink("east", State.CONNECTED, heard, Duration.ZERO, Duration.ofMillis(20), null));

        nanos.addAndGet(Duration.ofSeconds(30).toNanos());
        west.local.clock.advance(Duration.ofSeconds(30));
        assertThat(leader.link(EAST).state()).as("without a leader, too").isEqualTo(State.BROKEN);
        leader.round();
        assertThat(leader.link(EAST).since()).isEqualTo(heard);
    }
}
