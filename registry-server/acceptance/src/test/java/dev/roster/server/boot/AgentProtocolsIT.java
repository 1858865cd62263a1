package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.roster.etcd.DeleteRangeRequest;
import dev.roster.etcd.MemberListRequest;
import dev.roster.etcd.MembersResponse;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RangeResponse;
import dev.roster.etcd.WatchCreateRequest;
import dev.roster.etcd.WatchRequest;
import dev.roster.etcd.WatchResponse;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.store.raft.transport.FreePorts;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/** The agent's ports for Consul and etcd, against one server. {@code AgentHostsIT} has real clients and hosts. */
@Isolated
@Tag("long")
class AgentProtocolsIT extends AgentWithProtocols {

    private void awaitChecks(String... expected) {
        eventually(() -> assertThat(checks()).containsExactlyInAnyOrder(expected));
    }

    private void awaitNoMoreProbes() {
        Awaitility.await().atMost(PATIENCE).during(Duration.ofSeconds(3)).pollInterval(Duration.ofMillis(500))
                .until(() -> probes.getAndSet(0) == 0);
    }

    @Test
    void keepsTheSameIdOnTwoHostsApartAlsoBehindOneAddress() {
        Agent first = agent("127.0.0.31").start();
        Agent second = agent("127.0.0.32").start();
        String definition = "{'Name':'$','Address':'localhost','Port':80,'Check':{'TTL':'1h'}}";
        first.put("agent/service/register", definition);
        second.put("agent/service/register", definition);

        first.put("agent/check/pass/service:$", "");

        assertThat(checks()).containsExactlyInAnyOrder("127-0-0-31 serfHealth passing", "127-0-0-31 service:$ passing",
                "127-0-0-32 serfHealth passing", "127-0-0-32 service:$ critical");
        assertThat(tree(second.ask("agent/self")).at("/Config/NodeName").asString()).isEqualTo("127-0-0-32");
        assertThat(tree(second.ask("agent/checks")).at(expand("/service:$/Status")).asString()).isEqualTo("critical");
        assertThat(tree(second.ask("catalog/node/127-0-0-32")).at("/Node/Address").asString()).isEqualTo("127.0.0.32");

        assertThat(send(json(request(first.consulPort, "/v1/agent/service/deregister/$")
                .header("X-Consul-Token", adminToken()).header("Roster-Agent-Host", "127.0.0.32"), "PUT", ""))
                .statusCode()).isEqualTo(200);

        assertThat(checks()).containsExactly("127-0-0-32 serfHealth passing", "127-0-0-32 service:$ critical");
        assertThat(tree(first.ask("agent/services")).has(name)).isFalse();
        assertThat(first.consul(adminToken(), "PUT", "agent/service/deregister/$", "").statusCode()).isEqualTo(404);
    }

    @Test
    void followsALocalCheckUntilItIsRemoved() {
        Agent agent = agent("127.0.0.33").start();
        agent.put("agent/service/register", "{'Name':'$','Port':80}");
        agent.put("agent/check/register", "{'Name':'web','ID':'$-web','ServiceID':'$'," + httpCheck() + "}");
        awaitChecks("127-0-0-33 serfHealth passing", "127-0-0-33 $-web passing");

        long revision = instances().at("/0/Service/ModifyIndex").asLong();
        int before = probes.get();
        eventually(() -> assertThat(probes).hasValueGreaterThan(before + 6));
        assertThat(instances().at("/0/Service/ModifyIndex").asLong()).as("after unchanged reports").isEqualTo(revision);

        healthStatus = 500;
        awaitChecks("127-0-0-33 serfHealth passing", "127-0-0-33 $-web critical");
        assertThat(agent.ask("agent/health/service/id/$").statusCode()).isEqualTo(503);
        assertThat(agent.consul(adminToken(), "PUT", "agent/check/pass/$-web", "").body())
                .contains("does not have associated TTL");
        assertThat(agent.consul(adminToken(), "PUT", "agent/check/deregister/serfHealth", "").statusCode())
                .isEqualTo(404);

        agent.put("agent/check/deregister/$-web", "");
        awaitNoMoreProbes();
        assertThat(checks()).containsExactly("127-0-0-33 serfHealth passing");
    }

    @Test
    void countsTheFailuresOfACheckThatStartsAsPassing() {
        healthStatus = 500;
        agent("127.0.0.61").start().put("agent/service/register",
                "{'Name':'$','Check':{'Status':'passing','FailuresBeforeCritical':5," + httpCheck() + "}}");

        awaitChecks("127-0-0-61 serfHealth passing", "127-0-0-61 service:$ critical");

        assertThat(probes).hasValueGreaterThanOrEqualTo(5);
    }

    @Test
    void followsRedirectsOnlyWithinTheCheckedServer() {
        String check = "{" + httpCheck().replace("/health", "/redirect%s") + ",'DisableRedirects':%s}";
        agent("127.0.0.62").start().put("agent/service/register", "{'Name':'$','Checks':[%s,%s,%s,%s]}".formatted(
                check.formatted("?health", false), check.formatted("?health", true), check.formatted("", false),
                check.formatted("?http://localhost:" + consulLink.port() + "/health", false)));

        eventually(() -> assertThat(instances().findValuesAsString("Output")).hasSize(5).doesNotContain("")
                .filteredOn(output -> output.startsWith("GET")).hasSize(4));

        assertThat(checks()).filteredOn(one -> one.endsWith("passing"))
                .containsExactly("127-0-0-62 serfHealth passing", "127-0-0-62 service:$:1 passing");
    }

    @Test
    void knowsAnAgentByItsHostWhenItsAddressChanges() throws Exception {
        Agent agent = agent("127.0.0.63").start();
        String definition = "{'Name':'$','Address':'localhost','Check':{'TTL':'1h'}}";
        try (HttpClient other = HttpClient.newBuilder().localAddress(InetAddress.getByName("127.0.0.64")).build()) {
            tree(other.send(json(request(port(Protocol.CONSUL), "/v1/agent/service/register")
                    .header("X-Consul-Token", adminToken()).header("Roster-Agent-Host", "127.0.0.63"), "PUT",
                    expand(definition)).build(), HttpResponse.BodyHandlers.ofString()));
        }

        assertThat(tree(agent.ask("agent/services")).has(name)).isTrue();
        agent.put("agent/service/maintenance/$?enable=false", "");
        try {
            agent.put("agent/check/register", "{'Name':'$-disk','TTL':'1h'}");
            eventually(() -> assertThat(checks()).contains("127-0-0-63 $-disk critical"));
        } finally {
            agent.put("agent/check/deregister/$-disk", "");
        }
        agent.put("agent/service/register", definition);
        assertThat(instances()).hasSize(1);
        JsonNode self = tree(agent.ask("agent/self"));
        assertThat(Stream.of("/Member/Name", "/Member/Addr", "/Config/Server").map(at -> self.at(at).asString()))
                .containsExactly("127-0-0-63", "127.0.0.63", "false");
    }

    @Test
    void appliesALocalCheckOfTheNodeToItsServices() {
        Agent agent = agent("127.0.0.48").start();
        agent.put("agent/service/register", "{'Name':'$','Port':80}");
        try {
            agent.put("agent/check/register", "{'Name':'$-disk'," + httpCheck() + "}");
            awaitChecks("127-0-0-48 serfHealth passing", "127-0-0-48 $-disk passing");

            healthStatus = 500;

            awaitChecks("127-0-0-48 serfHealth passing", "127-0-0-48 $-disk critical");
        } finally {
            agent.put("agent/check/deregister/$-disk", "");
        }
        awaitChecks("127-0-0-48 serfHealth passing");
        awaitNoMoreProbes();
    }

    @Test
    void runsNoCheckThatAServerHasNotAuthorizedAndNoCommand() throws IOException {
        Agent agent = agent("127.0.0.34").start();
        Path marker = directory.resolve("ran");

        assertThat(agent.consul(token("reader"), "PUT", "agent/service/register", service()).statusCode())
                .isEqualTo(403);
        assertThat(agent.consul("", "PUT", "agent/service/register", service()).statusCode()).isEqualTo(403);
        assertThat(agent.consul(adminToken(), "PUT", "agent/service/register",
                "{'Name':'$','Check':{'Args':['touch','" + marker + "'],'Interval':'1s'}}").body())
                .contains("Scripts are disabled");
        consulLink.cut();
        agent.put("agent/service/register", service());

        Awaitility.await().atMost(PATIENCE).during(Duration.ofSeconds(3)).until(() -> probes.get() == 0);
        assertThat(marker).doesNotExist();
        assertThat(checks()).isEmpty();
    }

    @Test
    void reportsTheHostAliveWhileACheckHangs() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            agent("127.0.0.35").start().put("agent/service/register",
                    "{'Name':'$','Check':{'HTTP':'http://localhost:%d/','Interval':'1m','Timeout':'1m'}}"
                            .formatted(silent.getLocalPort()));

            Awaitility.await().atMost(PATIENCE.multipliedBy(2)).during(Duration.ofSeconds(20))
                    .until(() -> checks().contains("127-0-0-35 serfHealth passing"));
        }
    }

    @Test
    void takesServicesOutWhileTheAgentIsDownAndResumesWithoutATokenOnDisk() throws IOException {
        String token = token("application");
        Agent agent = agent("127.0.0.36").start();
        tree(agent.consul(token, "PUT", "agent/service/register", service()));
        awaitChecks("127-0-0-36 serfHealth passing", "127-0-0-36 service:$ passing");

        agent.kill();

        awaitChecks("127-0-0-36 serfHealth critical", "127-0-0-36 service:$ passing");
        assertThat(tree(atServer("GET", "health/service/$?passing", ""))).isEmpty();
        assertThat(send(withToken(get("/api/v1/namespaces/default/services/" + name + "/instances"), token)).body())
                .doesNotContain("\"status\":\"up\"");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().allSatisfy(
                    file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(token));
        }

        healthStatus = 429;
        agent.start();
        eventually(() -> assertThat(agent.health()).contains("The servers deny the reports"));
        tree(agent.consul(token, "GET", "catalog/services", ""));

        awaitChecks("127-0-0-36 serfHealth passing", "127-0-0-36 service:$ warning");
        eventually(() -> assertThat(agent.health()).contains("\"UP\""));
    }

    @Test
    void reportsWithItsOwnTokenOnceTheRegistrantsIsRevoked() throws IOException {
        JsonNode token = issue("application");
        Agent agent = agent("127.0.0.37")
                .with("token-file", Files.writeString(directory.resolve("token"), token("application"))).start();
        tree(agent.consul(token.required("secret").asString(), "PUT", "agent/service/register", service()));
        awaitChecks("127-0-0-37 serfHealth passing", "127-0-0-37 service:$ passing");

        tree(send(withToken(get("/api/v1/tokens/" + token.findValue("id").asString()), adminToken()).DELETE()));
        healthStatus = 500;

        awaitChecks("127-0-0-37 serfHealth passing", "127-0-0-37 service:$ critical");
        assertThat(agent.consul("", "PUT", "agent/service/deregister/$", "").statusCode()).isEqualTo(403);
    }

    @Test
    void dropsItsChecksWhenTheServiceRegistersAtAServer() {
        agent("127.0.0.38").start().put("agent/service/register", service());
        awaitChecks("127-0-0-38 serfHealth passing", "127-0-0-38 service:$ passing");

        tree(atServer("PUT", "agent/service/register", "{'Name':'$','Address':'127.0.0.38','Port':80}"));

        awaitNoMoreProbes();
        assertThat(checks()).containsExactly("127-0-0-38 serfHealth passing");
    }

    @Test
    void servesAnOutageOnlyToTheSameTokenAndNeverBehindItsIndex() throws IOException {
        Agent agent = agent("127.0.0.39").start();
        agent.put("agent/service/register", "{'Name':'$','Port':80}");
        agent.put("kv/$/a%2Fb%25", "value");
        HttpResponse<String> fresh = agent.ask("catalog/service/$");
        long index = fresh.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
        Stream.of("kv/$/a/b%25?raw", "kv/$/a/b%25?raw&stale", "catalog/service/$?consistent")
                .forEach(path -> assertThat(agent.ask(path).statusCode()).as(path).isEqualTo(200));
        agent.consul(adminToken(), "DELETE", "kv/$?recurse", "");

        consulLink.cut();
        agent.start();

        HttpResponse<String> stale = send(
                request(agent.consulPort, "/v1/catalog/service/$?wait=5m&index=" + index + "&token=" + adminToken()));
        assertThat(stale.body()).isEqualTo(fresh.body());
        assertThat(stale.headers().map()).containsEntry("x-consul-index", List.of("" + index))
                .containsEntry("x-consul-knownleader", List.of("false")).containsKeys("age", "x-consul-lastcontact");
        assertThat(agent.ask("kv/$/a/b%25?raw&stale").body()).isEqualTo("value");
        Stream.of("kv/$/a/b%25?raw", "catalog/service/$?consistent", "catalog/service/$?index=" + (index + 1))
                .forEach(path -> assertThat(agent.ask(path).statusCode()).as(path).isEqualTo(500));
        assertThat(agent.consul(token("reader"), "GET", "catalog/service/$", "").statusCode()).isEqualTo(500);

        consulLink.mend();
        eventually(() -> assertThat(agent.ask("catalog/service/$").headers().firstValue("Roster-Stale")).isEmpty());
    }

    @Test
    void addsTheAnonymousTokenForProgramsButNotForWebPages() throws IOException {
        Agent agent = agent("127.0.0.40")
                .with("anonymous-token-file", Files.writeString(directory.resolve("token"), token("application")))
                .start();

        for (var call : List.of(request(agent.consulPort, "/v1/health/service/$?token="),
                request(agent.etcdPort, "/v2/keys/"))) {
            assertThat(send(call).statusCode()).isEqualTo(200);
            HttpResponse<String> denied = send(call.header("Origin", "https://example.org"));
            assertThat(denied.statusCode()).isEqualTo(403);
            assertThat(denied.body()).contains("The agent accepts requests without credentials only");
        }
        assertThat(agent.putKey("", "$", ByteString.EMPTY)).isEqualTo(Status.Code.OK);
        assertThat(agent.putKey(token("reader"), "$", ByteString.EMPTY)).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(agent.consul(token("reader"), "PUT", "kv/$", "").statusCode()).isEqualTo(403);
    }

    /** The stand-in for a server responds to every request alike, which a real one of that kind does to these. */
    private HttpServer respondingWith(String leader, int status, String body, List<String> paths) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean isProbe = exchange.getRequestURI().getPath().equals("/v1/status/leader");
            paths.add(exchange.getRequestURI().getPath());
            byte[] bytes = (isProbe ? '"' + leader + '"' : body).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().add("X-Content-Type-Options", "nosniff");
            exchange.sendResponseHeaders(isProbe ? 200 : status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void givesUpAQueuedWriteThatAHealthyServerNeverAnswers() throws IOException {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpServer proxy = respondingWith("m1:7401", 200, "", paths);
        proxy.createContext("/v1/agent/service/register", exchange -> exchange.close());
        try {
            Agent agent = agent("127.0.0.65").with("consul.servers", "http://127.0.0.1:" + proxy.getAddress().getPort())
                    .start();

            agent.put("agent/service/register", service());
            agent.put("agent/check/pass/next", "");

            eventually(() -> assertThat(paths).contains("/v1/agent/check/pass/next"));
            assertThat(agent.health()).contains("rejected the queued registration");
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void repeatsAWriteThatAServerWithoutALeaderHasRejected() throws IOException {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpServer partitioned = respondingWith("", 500, "No cluster leader", paths);
        try {
            consulLink.cut();
            Agent agent = agent("127.0.0.42").with("consul.servers", "http://127.0.0.1:%d,http://127.0.0.1:%d"
                    .formatted(partitioned.getAddress().getPort(), consulLink.port())).start();
            eventually(() -> assertThat(agent.consul(adminToken(), "DELETE", "kv/$", "").body())
                    .isEqualTo("No cluster leader"));

            consulLink.mend();

            eventually(() -> assertThat(agent.consul(adminToken(), "DELETE", "kv/$", "").body()).isEqualTo("true"));
            paths.clear();
            assertThat(agent.consul(adminToken(), "DELETE", "kv/$", "").body()).isEqualTo("true");
            assertThat(paths).isSubsetOf("/v1/status/leader");
        } finally {
            partitioned.stop(0);
        }
    }

    @Test
    void movesABlockingQueryAwayFromAServerThatHasLostItsLeader() throws IOException {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpServer partitioned = respondingWith("", 500, "No cluster leader", paths);
        // It never learns of a change.
        partitioned.createContext("/v1/health", _ -> paths.add("waits"));
        try {
            consulLink.cut();
            Agent agent = agent("127.0.0.49").with("consul.servers", "http://127.0.0.1:%d,http://127.0.0.1:%d"
                    .formatted(partitioned.getAddress().getPort(), consulLink.port())).start();
            CompletableFuture<HttpResponse<String>> query = CompletableFuture
                    .supplyAsync(() -> agent.ask("health/service/$?index=1&wait=1s"), Thread::startVirtualThread);
            eventually(() -> assertThat(paths).contains("waits"));

            consulLink.mend();

            assertThat(query).succeedsWithin(PATIENCE).extracting(HttpResponse::statusCode).isEqualTo(200);
        } finally {
            partitioned.stop(0);
        }
    }

    @Test
    void namesItselfInEtcdsMemberLists() throws Exception {
        Agent agent = agent("127.0.0.43").start();
        String url = "http://127.0.0.1:" + agent.etcdPort;

        Call list = agent.call("", "Cluster/MemberList", MemberListRequest.getDefaultInstance());
        assertThat(list.finish()).isEqualTo(Status.Code.OK);
        MembersResponse members = MembersResponse.parseFrom(list.next());

        assertThat(members.getMembers(0).getClientURLsList()).containsExactly(url);
        assertThat(members.getMembers(0).getName()).isNotEmpty();
        assertThat(tree(send(request(agent.etcdPort, "/v2/members"))).at("/members/0/clientURLs/0").asString())
                .isEqualTo(url);
        assertThat(send(json(request(agent.etcdPort, "/v3/cluster/member/list"), "POST", "{}")).body()).contains(url);
        assertThat(send(request(agent.etcdPort, "/v2/machines")).body()).isEqualTo(url);
    }

    @Test
    void streamsLargeMessagesPastAServerThatIsDown() throws Exception {
        Agent agent = agent("127.0.0.44").with("etcd.servers",
                "http://127.0.0.1:%d,http://127.0.0.1:%d".formatted(FreePorts.next(), port(Protocol.ETCD))).start();
        ByteString from = ByteString.copyFromUtf8(name + "/");
        ByteString end = ByteString.copyFromUtf8(name + "0");
        for (int i = 0; i < 8; i++) {
            agent.putKey(adminToken(), "$/" + i, ByteString.copyFrom(new byte[1_000_000]));
        }

        Call range = agent.call(adminToken(), "KV/Range",
                RangeRequest.newBuilder().setKey(from).setRangeEnd(end).build());
        assertThat(range.finish()).isEqualTo(Status.Code.OK);
        agent.call(adminToken(), "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(from).setRangeEnd(end).build())
                .finish();

        assertThat(RangeResponse.parseFrom(range.next()).getKvsList()).extracting(kv -> kv.getValue().size()).hasSize(8)
                .containsOnly(1_000_000);
    }

    private Call watch(Agent agent) throws Exception {
        Call watch = agent.call(adminToken(), "Watch/Watch", WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(name))).build());
        assertThat(WatchResponse.parseFrom(watch.next()).getCreated()).isTrue();
        return watch;
    }

    @Test
    void endsAWatchWithUnavailableWhenItsServerIsLost() throws Exception {
        Agent agent = agent("127.0.0.45").start();
        Call watch = watch(agent);

        etcdLink.cut();

        assertThat(watch.end).succeedsWithin(PATIENCE).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(agent.putKey(adminToken(), "$", ByteString.EMPTY)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(send(request(agent.etcdPort, "/v2/keys/")).statusCode()).isEqualTo(503);
        etcdLink.mend();
        Awaitility.await().atMost(PATIENCE)
                .until(() -> agent.putKey(adminToken(), "$", ByteString.EMPTY) == Status.Code.OK);
    }

    @Test
    void servesCallsAfterManyWereCancelled() throws Exception {
        Agent agent = agent("127.0.0.46").start();

        // More than the agent and the server allow at once.
        for (int i = 0; i < 2100; i++) {
            watch(agent).grpc.cancel("done", null);
        }

        assertThat(agent.putKey(adminToken(), "$", ByteString.EMPTY)).isEqualTo(Status.Code.OK);
    }

    @Test
    void keepsASilentWatchAndEndsAnAbandonedOne() throws Exception {
        Agent agent = agent("127.0.0.47").start();
        Call watch = watch(agent);
        CompletableFuture<HttpResponse<String>> waiting = CompletableFuture.supplyAsync(
                () -> send(withToken(request(agent.etcdPort, "/v2/keys/$?wait=true"), adminToken())
                        .timeout(Duration.ofMinutes(5))),
                Thread::startVirtualThread);
        try (Socket abandoned = new Socket(InetAddress.getLoopbackAddress(), agent.etcdPort)) {
            abandoned.getOutputStream().write(("GET /v2/keys/other?wait=true HTTP/1.1\r\nHost: localhost\r\n"
                    + "Authorization: Bearer " + adminToken() + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            eventually(() -> assertThat(v2Watchers()).isEqualTo(2));
        }

        Awaitility.await().atMost(Duration.ofSeconds(100)).during(Duration.ofSeconds(5))
                .pollInterval(Duration.ofSeconds(1)).until(() -> v2Watchers() == 1);

        agent.putKey(adminToken(), "$", ByteString.EMPTY);
        assertThat(WatchResponse.parseFrom(watch.next()).getEventsCount()).isOne();
        tree(send(json(withToken(request(agent.etcdPort, "/v2/keys/$?value=late"), adminToken()), "PUT", "")));
        assertThat(waiting).succeedsWithin(PATIENCE).extracting(HttpResponse::body).asString().contains("late");
    }

    private int v2Watchers() {
        return tree(send(withToken(request(etcdPort(), "/v2/stats/store"), adminToken()))).required("watchers").asInt();
    }
}
