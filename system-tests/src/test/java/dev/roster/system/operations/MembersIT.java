package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.RosterClient;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** What an operator learns of members that die, and what callers notice of one that is removed: nothing. */
@Tag("faults")
class MembersIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private RosterCluster cluster;
    private HttpClient http;

    @BeforeEach
    void start() {
        cluster = RosterCluster.start();
        http = HttpClient.newHttpClient();
    }

    @AfterEach
    void end() {
        http.close();
        cluster.close();
    }

    @Test
    @Tag("long")
    void speakOfEachOtherOnceWhenOneDiesAndOnceWhenItIsBack() {
        RosterProcess leader = cluster.awaitLeader();
        String leads = cluster.id(leader);
        List<RosterProcess> followers = cluster.followers();
        String first = cluster.id(followers.getFirst());
        String second = cluster.id(followers.getLast());

        followers.getFirst().kill();
        awaitLine(leader, leads + " has not reached " + first + " for \\d+ s. Writes go on: 2 of 3 members");
        assertThat(metric(leader, "roster_cluster_unreachable")).isEqualTo(1);

        followers.getLast().kill();
        awaitLine(leader,
                leads + " has not reached " + second + " for \\d+ s. Writes are rejected here: 1 of 3 members");
        awaitLine(leader, leads + " has known no leader for \\d+ s. Writes are rejected here, reads may be stale");
        assertThat(metric(leader, "roster_cluster_unreachable")).isEqualTo(2);
        assertThat(metric(leader, "roster_cluster_leaderless_seconds")).isPositive();

        followers.forEach(RosterProcess::start);
        awaitLine(leader, leads + " reaches " + first + " again, after \\d+ s. Writes go on: [23] of 3 members");
        awaitLine(leader, leads + " reaches " + second + " again, after \\d+ s. Writes go on: [23] of 3 members");
        awaitLine(leader, "m\\d leads, after " + leads + " had known no leader for \\d+ s. Writes are accepted again");
        followers.forEach(RosterProcess::awaitReady);
        assertThat(metric(leader, "roster_cluster_unreachable")).isZero();
        assertThat(metric(leader, "roster_cluster_leaderless_seconds")).isZero();

        assertThat(leader.log().lines().filter(line -> line.contains("MemberReachability"))).as("each once").hasSize(6);
        assertThat(leader.log()).doesNotContain("ConnectException");
    }

    @Test
    void leaveWithoutAnybodyWhoMissesThem() throws Exception {
        RosterProcess leaves = cluster.awaitLeader();
        String name = cluster.id(leaves);
        RosterProcess other = cluster.followers().getFirst();
        try (Publisher publisher = new Publisher(cluster, leaves.address())) {
            publisher.awaitPublished(20);

            assertThat(remove(other, name)).as("who is left").hasSize(2).doesNotContain(name);

            await("its process ends").atMost(PATIENCE).until(() -> !leaves.isRunning());
            publisher.awaitPublished(20);
            assertThat(publisher.failures()).isEmpty();
            assertThat(publisher.streamsFrom()).isNotEqualTo(leaves.address());
            System.out.println("longest wait for a publication while its member left: " + publisher.longest());
        }
        assertLeftQuietly(leaves);
    }

    @Test
    void handLeadershipOverWhenTheyAreStopped() throws Exception {
        RosterProcess leader = cluster.awaitLeader();
        try (Publisher publisher = new Publisher(cluster, cluster.followers().getFirst().address())) {
            publisher.awaitPublished(20);

            leader.stop();

            publisher.awaitPublished(20);
            assertThat(publisher.failures()).isEmpty();
            System.out.println("longest wait for a publication while the leader stopped: " + publisher.longest());
        }
        assertThat(leader.log()).contains("This member stops, and has handed leadership over");
    }

    @Test
    @Tag("long")
    void leaveWhenTheyAreAskedThemselves() throws Exception {
        RosterProcess leaves = cluster.followers().getFirst();
        String name = cluster.id(leaves);
        CompletableFuture<HttpResponse<String>> poll = pollForChanges(leaves);

        assertThat(remove(leaves, name)).as("who is left").hasSize(2).doesNotContain(name);

        await("its process ends").atMost(PATIENCE).until(() -> !leaves.isRunning());
        assertThat(poll.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).statusCode()).as("unchanged").isEqualTo(304);
        assertThat(ids(cluster.awaitLeader(), "GET", "/api/v1/cluster")).hasSize(2).doesNotContain(name);
        assertLeftQuietly(leaves);
    }

    @Test
    @Tag("long")
    void stayAndServeAgainWhenTheyTurnOutToBeNeeded() throws Exception {
        RosterProcess leader = cluster.awaitLeader();
        RosterProcess leaves = cluster.followers().getFirst();
        RosterProcess dies = cluster.followers().getLast();
        CompletableFuture<HttpResponse<String>> removal = http.sendAsync(
                request(leader, "DELETE", "/api/v1/cluster/members/" + cluster.id(leaves)), BodyHandlers.ofString());
        await("it gives notice").atMost(PATIENCE).until(() -> !leaves.isReady());

        dies.kill();

        HttpResponse<String> answer = removal.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(409);
        assertThat(answer.body()).contains("which is not a quorum");
        leaves.awaitReady();
        assertThat(ids(leaves, "GET", "/api/v1/cluster")).hasSize(3);
        awaitLine(leaves,
                "This member was asked to leave the cluster, but cannot: of the 2 voters without " + cluster.id(leaves)
                        + " only 1 respond, which is not a quorum");
    }

    /** Asks for the next state of a service, which does not come. */
    private CompletableFuture<HttpResponse<String>> pollForChanges(RosterProcess asked) throws Exception {
        try (RosterClient client = cluster.clientOf(List.of(asked.address()))) {
            client.registry().register("steady", "i0",
                    new InstanceRegistration("10.0.0.1", 1024, null, null, null, null));
        }
        String service = "/api/v1/namespaces/default/services/steady";
        String tag = http.send(request(asked, "GET", service), BodyHandlers.ofString()).headers().firstValue("ETag")
                .orElseThrow();
        return http.sendAsync(HttpRequest.newBuilder(request(asked, "GET", service + "?wait=PT25S"), (n, v) -> true)
                .header("If-None-Match", tag).build(), BodyHandlers.ofString());
    }

    private void assertLeftQuietly(RosterProcess left) {
        awaitLine(left, "This member was removed from the cluster and is shutting down");
        assertThat(left.log().lines().filter(line -> line.contains("removed from the cluster"))).hasSize(1);
        assertThat(left.log()).doesNotContain("Exception", "\tat ", " ERROR ");
    }

    private List<String> remove(RosterProcess asked, String member) throws IOException, InterruptedException {
        return ids(asked, "DELETE", "/api/v1/cluster/members/" + member);
    }

    private List<String> ids(RosterProcess asked, String method, String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request(asked, method, path), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(answer.body()).path("members").valueStream()
                .map(member -> member.path("id").asString()).toList();
    }

    private HttpRequest request(RosterProcess asked, String method, String path) {
        return HttpRequest.newBuilder(URI.create(asked.address() + path))
                .header("Authorization", "Bearer " + cluster.token()).method(method, BodyPublishers.noBody()).build();
    }

    /** Waits for a line of the log: who says it, and a pattern for all of what is said. */
    private void awaitLine(RosterProcess member, String message) {
        Pattern line = Pattern.compile(".* \\[" + cluster.id(member) + "\\] .* : " + message);
        await(message).atMost(PATIENCE).until(() -> member.log().lines().anyMatch(line.asMatchPredicate()));
    }

    private double metric(RosterProcess member, String name) {
        try {
            String all = http.send(request(member, "GET", "/actuator/prometheus"), BodyHandlers.ofString()).body();
            return all.lines().filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1))).findFirst()
                    .orElseThrow(() -> new AssertionError("no " + name + " in\n" + all));
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
