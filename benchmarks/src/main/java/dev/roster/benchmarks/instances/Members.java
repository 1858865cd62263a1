package dev.roster.benchmarks.instances;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three members with security on, the launcher's JVM options and a heap of 3 GiB each, but without an AOT cache. */
final class Members implements AutoCloseable {

    private static final Pattern INSTANCES = Pattern.compile("\"instances\":(\\d+)");
    private static final Pattern CURSOR = Pattern.compile("\"nextCursor\":\"([^\"]+)");

    final RosterCluster cluster = RosterCluster.start(3, member -> member.untunedJvm().jvmOptions("-Xmx3g")
            .startTimeout(Duration.ofMinutes(5)));

    private final String token = cluster.client().security()
            .issueToken(new TokenRequest("benchmark", Role.EDITOR, Duration.ofHours(6))).secret();
    private final List<URI> addresses = cluster.addresses();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    List<Integer> ports() {
        return addresses.stream().map(URI::getPort).toList();
    }

    static ProcessHandle process(RosterProcess member) {
        return ProcessHandle.of(member.pid()).orElseThrow();
    }

    List<ProcessHandle> processes() {
        return cluster.members().stream().map(Members::process).toList();
    }

    String authorization() {
        return "Authorization: Bearer " + token + "\r\n";
    }

    /** Tries the members in turn, as a client does, until one responds with less than 500. */
    HttpResponse<String> put(int first, String path, String json) throws InterruptedException {
        for (int attempt = first;; attempt++) {
            try {
                HttpResponse<String> response = http.send(request(addresses.get(attempt % addresses.size()), path)
                        .header("Content-Type", "application/json").PUT(HttpRequest.BodyPublishers.ofString(json))
                        .build(), HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() < 500) {
                    return response;
                }
            } catch (IOException _) {
                // That member is down.
            }
            Thread.sleep(10);
        }
    }

    /** Counts the fleet's instances that a member lists. */
    int instances(RosterProcess member) throws IOException, InterruptedException {
        int count = 0;
        String page = "";
        do {
            HttpResponse<String> response = http.send(
                    request(member.address(), "/api/v1/namespaces/default/services?limit=1000" + page).build(),
                    HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(response.body());
            }
            count += INSTANCES.matcher(response.body()).results().mapToInt(one -> Integer.parseInt(one.group(1))).sum();
            Matcher next = CURSOR.matcher(response.body());
            page = next.find() ? "&cursor=" + next.group(1) : "";
        } while (!page.isEmpty());
        return count;
    }

    private HttpRequest.Builder request(URI member, String path) {
        return HttpRequest.newBuilder(member.resolve(path)).timeout(Duration.ofSeconds(30))
                .header("Authorization", "Bearer " + token);
    }

    @Override
    public void close() {
        http.shutdownNow();
        cluster.close();
    }
}
