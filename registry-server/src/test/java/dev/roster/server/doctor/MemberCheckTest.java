package dev.roster.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterStatus.Member;
import dev.roster.api.cluster.MemberUsage;
import dev.roster.server.doctor.Finding.Level;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** What is made of the answers of members, here of some that the test plays. */
class MemberCheckTest {
    private static final Member A = new Member("a", null, true, true, "0.1.0", 4, null, null, null, null);
    private static final Member B = new Member("b", null, true, true, "0.1.0", 4, null, null, null, null);
    private static final Member C = new Member("c", null, true, true, "0.1.0", 4, null, null, null, null);

    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    private static ClusterStatus status(@Nullable String leader, int dataVersion, Member... members) {
        return new ClusterStatus("one", "a", leader, 1, 1, List.of(members), dataVersion, null, null, null);
    }

    private URI serve(int status, String body) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().endsWith("/usage") ? 404 : status,
                    bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private URI serve(ClusterStatus status) throws IOException {
        return serve(200, JsonMapper.shared().writeValueAsString(status));
    }

    private static List<String> ask(Duration ownClockAhead, URI... urls) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return new MemberCheck(new MemberAccess(client, List.of(), "Bearer hush"),
                    InstantSource.offset(InstantSource.system(), ownClockAhead), _ -> {}).ask(List.of(urls)).stream()
                    .map(finding -> finding.line().replaceAll(" +", " ")).toList();
        }
    }

    @Test
    void comparesClocksAndSaysWhichItHasNot() throws IOException {
        List<String> said = ask(Duration.ofSeconds(630), serve(status("b", 1, A, B, C)));

        assertThat(said).satisfiesExactly(
                line -> assertThat(line).startsWith("good members a hears from 3 of 3, and b leads"),
                line -> assertThat(line).startsWith("good versions a runs 0.1.0 (data 4), b runs"),
                line -> assertThat(line).startsWith("skipped store-room"),
                line -> assertThat(line).startsWith("bad clock that of a is 10 minutes behind this one"),
                line -> assertThat(line).startsWith("skipped clock that of b, c was not compared"));
    }

    @Test
    void warnsOfAnUpgradeThatIsNotFinalized() {
        Finding finding = MemberCheck
                .versions(new ClusterStatus("one", "a", "a", 1, 1, List.of(A, B), 1, false, null, null));

        assertThat(finding.line()).startsWith("warning").contains("The leader finalizes it");
    }

    @Test
    void narrowsWholeSecondsDownAndTakesNoSlowAnswerForAWrongClock() {
        Instant begin = Instant.parse("2026-01-01T00:00:00Z");
        Duration ahead = Duration.ofMillis(1400);
        ClockDifference difference = IntStream.range(0, 7).mapToObj(i -> begin.plusMillis(170L * i))
                .map(at -> ClockDifference.of(at, at.plus(ahead).truncatedTo(ChronoUnit.SECONDS), at.plusMillis(2)))
                .reduce(ClockDifference::and).orElseThrow();

        assertThat(ahead).isBetween(difference.least(), difference.most());
        assertThat(difference.most().minus(difference.least())).isLessThan(Duration.ofMillis(200));
        assertThat(difference.judge("a").level()).isEqualTo(Level.WARNING);
        assertThat(ClockDifference.of(begin, begin.plusSeconds(9), begin.plusSeconds(10)).judge("a").level())
                .isEqualTo(Level.GOOD);
    }

    @Test
    void triesRefusedCredentialsOnce() throws IOException {
        assertThat(ask(Duration.ZERO, serve(401, "{}"), serve(401, "{}"))).singleElement().asString()
                .startsWith("bad").contains("rejects the credentials").doesNotContain("hush");
        assertThat(requests).hasValue(1);
    }

    @Test
    void aMemberThatStepsAsideIsNoWrongAddress() throws IOException {
        assertThat(ask(Duration.ZERO, serve(503, "{}"))).singleElement().asString()
                .contains("runs, but serves no request");
    }

    @Test
    void tellsOfWhatIsNoMemberOrOneOfAnotherCluster() throws IOException {
        assertThat(ask(Duration.ZERO, serve(200, "<html>"), serve(200, "null"), serve(502, "x"),
                serve(200, " ".repeat(2 << 20)))).hasSize(4)
                .allSatisfy(line -> assertThat(line).startsWith("bad").contains("does not respond like a member"));

        assertThat(ask(Duration.ZERO, serve(status("a", 1, A)),
                serve(new ClusterStatus("two", "b", "b", 1, 1, List.of(B), 1, null, null, null))))
                .anyMatch(line -> line.startsWith("bad members b at ") && line.contains("is of the cluster two"));
    }

    @Test
    void judgesWhoIsThere() {
        Member away = new Member("c", null, true, false);

        assertThat(MemberCheck.presence(status("a", 1, A, B, away)).line()).startsWith("warning")
                .contains("not from c");
        assertThat(MemberCheck
                .presence(status("a", 1, A, B, new Member("c", null, true, true, null, 1, true, null, null, null)))
                .line())
                .startsWith("warning").contains("stalled: c");
        assertThat(MemberCheck.presence(status("a", 1, A, B)).line()).startsWith("warning").contains("odd number");
        assertThat(MemberCheck.presence(status(null, 1, A, B, away)).line()).startsWith("bad").contains("2 of the 3");
    }

    @Test
    void judgesVersionsAndRoom() {
        assertThat(MemberCheck.versions(status("a", 1, A, B, new Member("c", null, true, true))).line())
                .startsWith("warning").contains("c runs an unknown version", "Finish the upgrade");
        assertThat(MemberCheck.versions(status("a", 99, A)).level()).isEqualTo(Level.BAD);

        assertThat(MemberCheck.room(new MemberUsage("a", 0L, 1, 1, 1 << 20, true, 90, 100, 0, 1, null, null), false))
                .extracting(Finding::level).containsExactly(Level.BAD, Level.WARNING);
        assertThat(MemberCheck.room(new MemberUsage("a", 0L, 1, 1, 1L << 40, false, 97, 100, 0, 1, null, null), true))
                .extracting(Finding::level).containsExactly(Level.GOOD, Level.BAD);
    }

    @Test
    void reportsReadReplicasApartFromTheQuorum() {
        var status = status("a", 1, A, new Member("r", null, false, false, null, null, false, true, null, null));

        assertThat(MemberCheck.presence(status).level()).isEqualTo(Level.GOOD);
        assertThat(MemberCheck.replicas(status).orElseThrow().line()).startsWith("warning")
                .contains("r is unreachable");
        assertThat(MemberCheck.replicas(status("a", 1, A))).isEmpty();
    }
}
