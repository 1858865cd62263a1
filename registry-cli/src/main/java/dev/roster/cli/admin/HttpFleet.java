package dev.roster.cli.admin;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.MemberRequest;
import dev.roster.cli.admin.RollingUpgrade.Seen;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The members of a cluster, each queried at its own address and restarted by the operator's command. */
final class HttpFleet implements RollingUpgrade.Fleet {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final String ACTUATOR = "/actuator/";
    private static final int LONGEST_ANSWER = 1 << 20;

    /** Names and hosts come from a server and go into a command line, so they must have no shell metacharacters. */
    private static final Pattern PLAIN = Pattern.compile("[\\w:][\\w.:-]*");

    private final HttpClient http;
    private final ServerConnection.Authorization authorization;
    private final ClusterStatus cluster;
    private final Map<String, URI> addresses;
    private final @Nullable Integer managementPort;
    private final String restart;
    private final Duration timeout;

    /**
     * @param addresses of all members, by name
     * @param managementPort of their probes and metrics, null for that of the API
     * @param restart for {@code sh}, with {@code {member}} and {@code {host}}
     * @param timeout of that command
     */
    HttpFleet(HttpClient http, ServerConnection.Authorization authorization, ClusterStatus cluster,
            Map<String, URI> addresses,
            @Nullable Integer managementPort, String restart, Duration timeout) {
        this.http = http;
        this.authorization = authorization;
        this.cluster = cluster;
        this.addresses = Map.copyOf(addresses);
        this.managementPort = managementPort;
        this.restart = restart;
        this.timeout = timeout;
    }

    /**
     * Returns the API address of each member: as given, else its cluster host with the scheme and port of the member
     * that was contacted first. Read replicas are left out unless they are given.
     */
    static Map<String, URI> addresses(ClusterStatus cluster, URI asked, Map<String, URI> given) throws Refused {
        Map<String, URI> addresses = new HashMap<>();
        for (ClusterStatus.Member member : cluster.members()) {
            URI address = given.get(member.id());
            if (address == null && Boolean.TRUE.equals(member.replica())) {
                continue;
            }
            if (address == null) {
                address = member.id().equals(cluster.member()) ? asked : beside(asked, member);
            }
            if (!PLAIN.matcher(member.id()).matches() || address.getHost() == null
                    || !PLAIN.matcher(host(address)).matches()
                    || !String.valueOf(address.getScheme()).matches("https?")) {
                throw new Refused("'" + address + "' is not a valid address for the member '" + member.id()
                        + "'. Give one such as --members=" + member.id() + "=https://roster-a.example.org:7400.");
            }
            addresses.put(member.id(), address);
        }
        for (String name : given.keySet()) {
            if (!addresses.containsKey(name)) {
                throw new Refused("--members names '" + name + "', which is not a member: the members are "
                        + addresses.keySet().stream().sorted().toList() + ".");
            }
        }
        return addresses;
    }

    private static URI beside(URI asked, ClusterStatus.Member member) throws Refused {
        String address = member.address();
        try {
            if (address != null) {
                return new URI(asked.getScheme(), null, address.substring(0, address.lastIndexOf(':')), asked.getPort(),
                        null, null, null);
            }
        } catch (URISyntaxException e) {
            // Treated as an unknown address.
        }
        throw new Refused("The address of " + member.id() + " is not known. Start it, remove it, or give --members="
                + member.id() + "=ADDRESS.");
    }

    private static String host(URI address) {
        return address.getHost().replace("[", "").replace("]", "");
    }

    @Override
    public Seen look(String member) throws Refused, InterruptedException {
        try {
            ClusterStatus status = JSON.readValue(accepted(member, request(member, "/api/v1/cluster")),
                    ClusterStatus.class);
            if (!status.member().equals(member) || !Objects.equals(status.cluster(), cluster.cluster())) {
                throw new Refused(address(member) + " is " + status.member() + " of the cluster " + status.cluster()
                        + ", not " + member + " of " + cluster.cluster() + ". Give its own address: --members=" + member
                        + "=ADDRESS.");
            }
            String started = JSON.readTree(accepted(member, actuator(member, "metrics/process.start.time")))
                    .required("measurements").toString();
            return new Seen(status, send(member, actuator(member, "health/readiness")).statusCode() == 200,
                    started);
        } catch (JacksonException e) {
            throw new Refused(member + " does not respond at " + address(member) + " like a Roster server.");
        }
    }

    @Override
    public void handOver(String leader, String successor) throws Refused, InterruptedException {
        accepted(leader, request(leader, "/api/v1/cluster/leader").header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(JSON.writeValueAsString(new MemberRequest(successor)))));
    }

    @Override
    public void postponeFinalizing(String member, Duration time) throws Refused, InterruptedException {
        long seconds = Math.min(time.toSeconds(), Duration.ofDays(1).toSeconds());
        Answer answer = send(member,
                request(member, "/api/v1/cluster/finalize/postpone?seconds=" + seconds).POST(BodyPublishers.noBody()));
        // The previous release has no such request, and never finalizes by itself.
        if (answer.statusCode() != 404) {
            accepted(member, answer);
        }
    }

    @Override
    public void restart(String member) throws Refused, InterruptedException {
        String command = restart.replace("{member}", member).replace("{host}", host(address(member)));
        Process process;
        try {
            process = new ProcessBuilder("sh", "-c", command).inheritIO().start();
        } catch (IOException e) {
            throw new Refused("the --restart command can't be run: " + e.getMessage());
        }
        if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            throw new Refused("the --restart command was killed after " + timeout.toSeconds()
                    + " s. It has to return when the member is started, and leave it running.");
        }
        if (process.exitValue() != 0) {
            throw new Refused("the --restart command ended with exit code " + process.exitValue() + ".");
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    private URI address(String member) {
        return Objects.requireNonNull(addresses.get(member));
    }

    private HttpRequest.Builder actuator(String member, String endpoint) {
        String authority = managementPort == null ? "" : "//" + address(member).getHost() + ":" + managementPort;
        return request(member, authority + ACTUATOR + endpoint);
    }

    private HttpRequest.Builder request(String member, String path) {
        return HttpRequest.newBuilder(address(member).resolve(path)).timeout(PATIENCE);
    }

    private String accepted(String member, HttpRequest.Builder request) throws Refused, InterruptedException {
        return accepted(member, send(member, request));
    }

    private static String accepted(String member, Answer answer) throws Refused {
        if (answer.statusCode() == 404 && answer.uri().getPath().startsWith(ACTUATOR)) {
            throw new Refused(member + " has nothing at " + answer.uri() + ". Give --management-port=… if it has"
                    + " management.server.port, and leave 'metrics' among the endpoints that it exposes.");
        }
        if (answer.statusCode() != 200) {
            throw new Refused(member + " answers " + answer.statusCode() + " at " + answer.uri() + ": "
                    + answer.body().substring(0, Math.min(answer.body().length(), 300)));
        }
        return answer.body();
    }

    private record Answer(URI uri, int statusCode, String body) {}

    private Answer send(String member, HttpRequest.Builder request) throws Refused, InterruptedException {
        try {
            HttpResponse<InputStream> response = http.send(
                    request.setHeader("Authorization", authorization.value()).build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                String text = new String(body.readNBytes(LONGEST_ANSWER), StandardCharsets.UTF_8);
                if (body.read() >= 0) {
                    throw new IOException("the answer has more than " + LONGEST_ANSWER + " bytes");
                }
                return new Answer(response.uri(), response.statusCode(), text);
            }
        } catch (IOException e) {
            throw new Refused(member + " does not respond at " + address(member)
                    + (e.getMessage() == null ? "" : " (" + e.getMessage() + ")") + "; its log says why.");
        }
    }
}
