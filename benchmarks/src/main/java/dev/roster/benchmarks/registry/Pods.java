package dev.roster.benchmarks.registry;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The pods of one load thread. Each has an id, a version and a loopback address that never repeat, connects from that address,
 * and registers. To stay cheap, it then does one of the starter's other calls: it opens a stream, or sends one kind of report.
 *
 * <p>One pod in {@value #NEW_NAME_EVERY} belongs to a service and imports an item whose names never repeat, and also reports its start. One in
 * {@value #CRASH_EVERY} ends without deregistering, and expires. These numbers and that of the calls have no common divisor, so all
 * combinations occur.
 */
final class Pods implements Closeable {
    private static final int SERVICES = 200;
    private static final int NEW_NAME_EVERY = 5;
    private static final int CRASH_EVERY = 11;
    private static final int CALLS = 7;
    private static final int RUNNING = 20;
    private static final int FIRST_ADDRESS = 0x7f010000;
    private static final String NAMESPACE = "/api/v1/namespaces/default";

    private final Server server;
    private final HttpConnection control;
    private final Deque<Pod> running = new ArrayDeque<>();

    record Server(int port, String token, Refusals refusals) {
        String authorization() {
            return "Authorization: Bearer " + token + "\r\n";
        }
    }

    private record Pod(long number, String service, InetAddress address, HttpConnection connection) {
        String id() {
            return service + "-7d9c5b6f4-" + number;
        }

        String version() {
            return "1.0." + number;
        }

        String path() {
            return "/services/" + service + "/instances/" + id();
        }

        boolean crashes() {
            return number % CRASH_EVERY == 0;
        }
    }

    Pods(Server server) throws IOException {
        this.server = server;
        this.control = new HttpConnection(server.port, server.refusals);
    }

    /** Publishes the items of the services that stay. */
    void setUp() throws IOException {
        for (int service = 0; service < SERVICES; service++) {
            control.exchange(HttpConnection.request("PUT", NAMESPACE + "/configs/" + Names.service(service),
                    server.authorization() + "If-None-Match: *\r\n", "{\"format\":\"yaml\",\"content\":\"pool: 1\"}"));
        }
    }

    /** Starts a pod, and ends the oldest. */
    void start(long number) throws IOException {
        InetAddress address = InetAddress
                .getByAddress(ByteBuffer.allocate(Integer.BYTES).putInt(FIRST_ADDRESS + (int) number).array());
        boolean newName = number % NEW_NAME_EVERY == 0;
        Pod pod = new Pod(number,
                newName ? "preview-" + number : Names.service((int) (number / NEW_NAME_EVERY % SERVICES)),
                address, new HttpConnection(address, server.port, server.refusals));
        running.add(pod);
        send(pod, "PUT", pod.path(), """
                {"host":"%s","port":8080,"ttl":"%s","zone":"zone-a","version":"%s",\
                "metadata":{"management.port":"8081"}}""".formatted(address.getHostAddress(),
                pod.crashes() ? "PT10S" : "PT10M", pod.version()));
        if (newName) {
            reportStart(pod, 0);
        }
        call(pod, newName ? 0 : 1, newName ? "called-" + number : Names.service((int) (number % SERVICES)));
        if (running.size() > RUNNING) {
            end(running.remove());
        }
    }

    private void call(Pod pod, int itemVersion, String called) throws IOException {
        String service = pod.service;
        switch ((int) (pod.number % CALLS)) {
            case 0 -> pod.connection.open(HttpConnection.request("POST", "/api/v1/watch",
                    server.authorization() + "Roster-Instance: default/" + service + "/" + pod.id() + "\r\n", """
                            {"services":[{"name":"%s"}],"configs":[{"name":"%s"}],"client":{"instance":"%s"},\
                            "subscriber":"%3$s"}""".formatted(called, service, pod.id())));
            case 1 -> send(pod, "PUT", "/config-reports/" + pod.id(), """
                    {"application":"%s","healthy":true,"service":"%1$s","instance":"%s",\
                    "items":[{"name":"%1$s","fetchedVersion":%d,"appliedVersion":%3$d}]}""".formatted(service, pod.id(),
                    itemVersion));
            case 2 -> send(pod, "POST", "/services/" + service + "/request-reports", """
                    {"instance":"%s","process":"p%d","version":"%s","items":{"default/%s":%d},"period":"PT10S",\
                    "errors":0,"latencies":[20,5,1]}""".formatted(pod.id(), pod.number, pod.version(), service,
                    itemVersion));
            case 3 -> send(pod, "POST", "/services/" + service + "/call-reports", """
                    {"calls":[{"service":"%s","version":"%s","latencies":[20,5,1]}],\
                    "withoutInstance":{"missing-%d":1}}""".formatted(called, pod.version(), pod.number));
            case 4 -> send(pod, "PUT", pod.path() + "/report", """
                    {"health":{"status":"UP","components":[{"path":"db","status":"UP"}]},"lookups":{"services":["%s"]},\
                    "imports":{"client":"%s","items":["default/%s"]}}""".formatted(called, pod.id(), service));
            case 5 -> reportStart(pod, itemVersion);
            default -> send(pod, "GET", "/services/" + service + "?healthy=true&version=" + pod.version(), null);
        }
    }

    private void reportStart(Pod pod, int itemVersion) throws IOException {
        send(pod, "POST", "/config-starts/" + pod.service, """
                {"profiles":["prod"],"build":"%s","versions":{"default/%s":%d},"outcome":"started"}"""
                .formatted(pod.version(), pod.service, itemVersion));
    }

    private void send(Pod pod, String method, String path, @Nullable String json) throws IOException {
        pod.connection.exchange(HttpConnection.request(method, NAMESPACE + path, server.authorization(), json));
    }

    private void end(Pod pod) throws IOException {
        if (!pod.crashes()) {
            control.exchange(HttpConnection.request("DELETE", NAMESPACE + pod.path(), server.authorization(), null));
        }
        pod.connection.close();
    }

    @Override
    public void close() throws IOException {
        try (control) {
            while (!running.isEmpty()) {
                end(running.remove());
            }
        }
    }
}
