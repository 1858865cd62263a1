package dev.roster.server.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.json.JsonMapper;

/** The requests that the first member is recorded with. In a cluster it serves them as a follower, then as the leader. */
final class TrainingLoad implements AutoCloseable {
    /** As many as the JDK keeps connections to one port. */
    private static final int CLIENTS = 5;
    private static final Duration PER_ROLE = Duration.ofSeconds(10);
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int PUTS_PER_ROUND = 6;
    private static final int STREAMS = 30;
    private static final int ATTEMPTS = 20;
    private static final String LEADER = "/api/v1/cluster/leader";
    /** It never changes, so its lookups are served from the cache. */
    private static final String STABLE_SERVICE = "/api/v1/namespaces/default/services/stable";
    private static final String REGISTRATION = "{\"host\":\"127.0.0.1\",\"port\":8080,\"ttl\":\"PT10M\"}";

    private final List<TrainingMember> members;
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private final AtomicInteger rounds = new AtomicInteger();

    TrainingLoad(List<TrainingMember> members) {
        this.members = members;
    }

    boolean isReady() {
        try {
            for (TrainingMember member : members) {
                if (open(member.port(), "/actuator/health/readiness").getResponseCode() != 200) {
                    return false;
                }
            }
            return !adminPassword().isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    void run() throws IOException, InterruptedException {
        TrainingMember recorded = members.getFirst();
        String admin = "Basic " + base64("admin:" + adminPassword());
        String token = "Bearer " + JsonMapper.shared().readTree(call("POST", recorded.port(), "/api/v1/tokens", admin,
                "{\"description\":\"training\",\"role\":\"editor\",\"ttl\":\"PT1H\"}")).path("secret").asString();
        call("PUT", recorded.port(), STABLE_SERVICE + "/instances/only", token, REGISTRATION);
        round(token);
        if (members.size() == 1) {
            return;
        }
        call("GET", recorded.port(), "/console/sign-in", "", "");
        for (int i = 0; i < STREAMS; i++) {
            watch(recorded, token);
        }
        for (TrainingMember leader : List.of(members.getLast(), recorded)) {
            call("PUT", recorded.port(), LEADER, admin, "{\"id\":\"" + leader.name() + "\"}");
            long end = System.nanoTime() + PER_ROLE.toNanos();
            Callable<Boolean> client = () -> {
                while (System.nanoTime() - end < 0) {
                    round(token);
                }
                return true;
            };
            for (Future<Boolean> result : clients.invokeAll(Collections.nCopies(CLIENTS, client))) {
                try {
                    result.get();
                } catch (ExecutionException e) {
                    throw new IOException(e.getCause());
                }
            }
        }
    }

    /** Opens a stream and reads its events until the member stops. */
    private static void watch(TrainingMember member, String token) {
        Thread.ofPlatform().daemon().name("training-stream").start(() -> {
            try {
                call("POST", member.port(), "/api/v1/watch", token, """
                        {"services":[{"name":"service-1"},{"name":"service-2"},{"name":"service-3"}]}""");
            } catch (IOException | InterruptedException _) {
                // The cache works without the stream's profile.
            }
        });
    }

    private void round(String token) throws IOException, InterruptedException {
        int round = rounds.incrementAndGet();
        // Some go to another member, so that the recorded one also sees forwarded writes.
        TrainingMember member = round % 8 == 0 ? members.getLast() : members.getFirst();
        String instances = "/api/v1/namespaces/default/services/service-" + round % 100 + "/instances";
        String instance = instances + "/instance-" + round;
        String item = "/api/v1/namespaces/default/configs/item-" + round;
        call("PUT", member.port(), instance, token, REGISTRATION);
        call("PUT", member.port(), item, token, "{\"format\":\"yaml\",\"content\":\"pool:\\n  size: 8\\n\"}");
        for (int i = 0; i < PUTS_PER_ROUND; i++) {
            call("POST", member.etcdPort(), "/v3/kv/put", token, "{\"key\":\"" + base64("key-" + (round + i))
                    + "\",\"value\":\"" + base64("value".repeat(50)) + "\"}");
        }
        call("PUT", member.port(), instance + "/heartbeat", token, "");
        call("GET", member.port(), STABLE_SERVICE, token, "");
        if (round % 4 == 1) {
            call("GET", member.port(), instances, token, "");
            call("GET", member.port(), item, token, "");
            call("DELETE", member.port(), instance, token, "");
        }
    }

    private String adminPassword() throws IOException {
        for (TrainingMember member : members) {
            Path file = member.data().resolve("admin-password");
            if (Files.exists(file)) {
                return Files.readString(file).strip();
            }
        }
        return "";
    }

    /** Retries while the cluster is unavailable, since a busy machine can cause an election. */
    private static String call(String method, int port, String path, String authorization, String body)
            throws IOException, InterruptedException {
        for (int attempt = 1;; attempt++) {
            HttpURLConnection request = open(port, path);
            request.setRequestMethod(method);
            if (!authorization.isEmpty()) {
                request.setRequestProperty("Authorization", authorization);
            }
            if (!body.isEmpty()) {
                request.setRequestProperty("Content-Type", "application/json");
                request.setDoOutput(true);
                request.getOutputStream().write(body.getBytes(UTF_8));
            }
            int status = request.getResponseCode();
            try (var response = status < 400 ? request.getInputStream() : request.getErrorStream()) {
                String text = response == null ? "" : new String(response.readAllBytes(), UTF_8);
                // A transfer to the current leader is a conflict.
                if (status < 400 || (status == 409 && path.equals(LEADER))) {
                    return text;
                }
                if (status != 503 || attempt == ATTEMPTS) {
                    throw new IOException(method + " " + path + " returned " + status + ": " + text);
                }
            }
            Thread.sleep(500);
        }
    }

    /** A blocking client without threads of its own leaves the CPU to the members. */
    private static HttpURLConnection open(int port, String path) throws IOException {
        var request = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL()
                .openConnection(Proxy.NO_PROXY);
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        return request;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public void close() {
        clients.shutdownNow();
    }
}
