package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Version 2 on three members. */
@Isolated
@Timeout(180)
@Tag("long")
class ClusterV2IT {

    private static final int WRITES = 600;

    @Test
    void countsEachWriteOnceAndLetsKeysExpireUnderANewLeader() throws Exception {
        List<Side> members = new ArrayList<>();
        try (RosterCluster cluster = RosterCluster.start(3, member -> {
            int port = FreePorts.next();
            members.add(Side.at("roster", port));
            member.property("roster.protocol.enabled", "etcd")
                    .property("roster.protocol.etcd.port", Integer.toString(port))
                    .property("roster.protocol.anonymous-role", "editor");
        })) {
            writeAtAll(members);
            RosterProcess leader = cluster.awaitLeader();
            members.remove(cluster.members().indexOf(leader));
            Side survivor = members.getFirst();
            String id = survivor.ctl2("member list").find("(\\w+): name=" + cluster.id(leader) + " ");
            assertThat(survivor.http("PUT", "/v2/keys/queue", "prevExist=true&ttl=2").statusCode()).isEqualTo(200);

            leader.kill();

            for (Side member : members) {
                try (Stream<String> lines = member
                        .stream("GET", "/v2/keys/queue?wait=true&recursive=true&stream=true&waitIndex=1", "").body()) {
                    List<JsonNode> events = lines.limit(WRITES + 2).map(JsonMapper.shared()::readTree).toList();
                    assertThat(events).map(event -> event.at("/node/modifiedIndex").asLong())
                            .isEqualTo(upTo(WRITES + 2));
                    assertThat(events.getLast().path("action").asString()).isEqualTo("expire");
                }
            }
            await("a leader and a follower").atMost(Side.PATIENCE).untilAsserted(() -> assertThat(members)
                    .map(member -> member.http("GET", "/v2/stats/leader", "").statusCode())
                    .containsExactlyInAnyOrder(200, 403));
            assertThat(survivor.ctl2("--no-sync -u admin:" + cluster.adminPassword() + " member remove " + id))
                    .hasToString("Removed member " + id + " from cluster\n");

            cluster.members().stream().filter(member -> !member.equals(leader)).toList().getLast().kill();
            assertThat(survivor.http("GET", "/health", "").statusCode()).isEqualTo(503);
            assertThat(survivor.http("GET", "/readyz", ""))
                    .matches(probe -> probe.statusCode() == 503 && probe.body().contains("[-]linearizable_read"));
            assertThat(List.of("/livez", "/health?serializable=true"))
                    .allMatch(path -> survivor.http("GET", path, "").statusCode() == 200);
        }
    }

    private static void writeAtAll(List<Side> members) throws InterruptedException {
        List<Callable<HttpResponse<String>>> writes = IntStream.range(0, WRITES)
                .<Callable<HttpResponse<String>>>mapToObj(
                        i -> () -> members.get(i % 3).http("POST", "/v2/keys/queue", "value=" + i))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(24)) {
            assertThat(threads.invokeAll(writes)).map(Future::resultNow)
                    .allSatisfy(answer -> assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201))
                    .map(answer -> answer.headers().firstValueAsLong("X-Etcd-Index").orElseThrow())
                    .containsExactlyInAnyOrderElementsOf(upTo(WRITES));
        }
    }

    private static List<Long> upTo(int last) {
        return LongStream.rangeClosed(1, last).boxed().toList();
    }
}
