package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Clients of Consul compete for one lock on three members whose leader is paused, killed and stopped in turn. It takes minutes, so it
 * runs only with a number of changes, such as {@code -Droster.locks.changes=9}.
 */
@Isolated
@EnabledIfSystemProperty(named = "roster.locks.changes", matches = "\\d+")
@Tag("long")
class ConsulLocksIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LOCK_DELAY = Duration.ofSeconds(2);
    private static final int CLIENTS = 6;
    private static final int HOLDS_BETWEEN_CHANGES = 10;

    private final List<ProtocolPorts> ports = new ArrayList<>();
    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();
    private volatile boolean over;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AutoClose
    private final RosterCluster cluster = RosterCluster.start(3,
            member -> ports
                    .add(ProtocolPorts.enable(member.property("roster.protocol.anonymous-role", "application"))));

    /** From when a client was told that it has the lock, until it began to release it or to end its session; in nanoseconds. */
    private record Hold(long lockIndex, long from, long until, boolean released) {}

    @AfterEach
    void endClients() {
        threads.shutdownNow();
        http.shutdownNow();
    }

    @Test
    void noTwoHoldALockWhileLeadersChange() throws Exception {
        List<Future<Integer>> clients = Stream.generate(() -> threads.submit(this::compete)).limit(CLIENTS).toList();
        int changes = Integer.getInteger("roster.locks.changes");
        for (int change = 0; change < changes; change++) {
            String abandoned = session("{\"TTL\":\"10s\",\"Behavior\":\"delete\"}");
            assertThat(insist("PUT", "kv/abandoned/" + change + "?acquire=" + abandoned, "").asBoolean()).isTrue();
            changeLeader(change);
            System.out.println(holds.size() + " holds after change " + change);
        }
        over = true;
        for (Future<Integer> client : clients) {
            System.out.println("a client was refused " + client.get() + " times");
        }

        System.out.println(holds.size() + " holds, " + holds.stream().filter(hold -> !hold.released).count()
                + " with a lock delay");
        for (int i = 1; i < holds.size(); i++) {
            Hold before = holds.get(i - 1);
            assertThat(holds.get(i).lockIndex).isGreaterThan(before.lockIndex);
            assertThat(holds.get(i).from).as("after %s", before)
                    .isGreaterThan(before.until + (before.released ? 0 : LOCK_DELAY.toNanos()));
        }
        await("abandoned sessions end").atMost(PATIENCE).until(() -> insist("GET", "kv/?keys", "").size() == 1);
        assertWaitingEndsWithoutAMajority(false);
        assertWaitingEndsWithoutAMajority(true);
    }

    /** That is how a holder whose member is cut off learns that it may lose its lock. */
    private void assertWaitingEndsWithoutAMajority(boolean onLeader) throws InterruptedException {
        RosterProcess alone = onLeader ? cluster.awaitLeader() : cluster.followers().getFirst();
        List<RosterProcess> others = cluster.members().stream().filter(member -> !member.equals(alone)).toList();
        var waiting = http.sendAsync(
                at(cluster.members().indexOf(alone), "kv/lock?wait=10m&index=" + Long.MAX_VALUE).build(),
                BodyHandlers.ofString());
        Thread.sleep(2000);
        assertThat(waiting).isNotDone();

        long paused = System.nanoTime();
        others.forEach(RosterProcess::pause);

        assertThat(waiting).succeedsWithin(PATIENCE).extracting(HttpResponse::body).isEqualTo("No cluster leader");
        System.out.println("waiting ended after " + Duration.ofNanos(System.nanoTime() - paused));
        others.forEach(RosterProcess::resume);
        insist("GET", "kv/lock", "");
    }

    private HttpRequest.Builder at(int member, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(member).consul() + "/v1/" + path));
    }

    private void changeLeader(int change) {
        RosterProcess leader = cluster.awaitLeader();
        switch (change % 3) {
            case 0 -> leader.pause();
            case 1 -> leader.kill();
            default -> leader.stop();
        }
        awaitHolds();
        if (leader.isPaused()) {
            leader.resume();
        } else {
            leader.restart();
        }
        awaitHolds();
    }

    private void awaitHolds() {
        int before = holds.size();
        await("the lock goes round").atMost(PATIENCE).until(() -> holds.size() >= before + HOLDS_BETWEEN_CHANGES);
    }

    /** Each hold has a session of its own, so that a release which a paused member delivers late frees no later one. */
    private int compete() throws InterruptedException {
        int refusals = 0;
        while (!over) {
            String id = session("{\"TTL\":\"1h\",\"LockDelay\":" + LOCK_DELAY.toSeconds() + "}");
            while (!insist("PUT", "kv/lock?acquire=" + id, "").asBoolean()) {
                refusals++;
                Thread.sleep(100);
            }
            hold(id);
            insist("PUT", "session/destroy/" + id, "");
        }
        return refusals;
    }

    private void hold(String session) throws InterruptedException {
        long from = System.nanoTime();
        Thread.sleep(100);
        JsonNode lock = insist("GET", "kv/lock", "").path(0);
        assertThat(lock.path("Session").asString()).isEqualTo(session);
        boolean releases = holds.size() % 5 != 0;
        holds.add(new Hold(lock.path("LockIndex").asLong(), from, System.nanoTime(), releases));
        if (releases) {
            insist("PUT", "kv/lock?release=" + session, "");
        }
    }

    private String session(String terms) {
        return insist("PUT", "session/create", terms).path("ID").asString();
    }

    /** Asks the members in turn until one succeeds. */
    private JsonNode insist(String method, String path, String body) {
        return JsonMapper.shared().readTree(await(path).pollInSameThread().pollDelay(Duration.ZERO).atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ask(method, path, body), answer -> answer.statusCode() == 200).body());
    }

    private HttpResponse<String> ask(String method, String path, String body) throws IOException, InterruptedException {
        return http.send(at(turn.getAndIncrement() % ports.size(), path)
                .timeout(Duration.ofSeconds(1))
                .method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }
}
