package dev.roster.system.chart;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The network of a {@link TestBed}: a bridge in a network namespace of its own, and a {@link Sandbox} for each pod.
 * There is no link to this machine's network and no default route, so no packet leaves it. The namespaces have no
 * names: they live as long as a thread of this JVM or a process that ends with it. So any number of networks can
 * coexist, and a killed test leaves none behind.
 */
public final class PodNetwork implements AutoCloseable {

    /** The address of the bridge, from which the test calls and at which DNS listens. */
    static final String GATEWAY = "10.244.0.1";

    /** The cluster IP of the chart's Service. */
    static final String SERVICE = "10.244.0.2";

    private static final int CLONE_NEWNET = 0x40000000;

    /**
     * Lives in the bridge's namespace, and only creates sockets: a thread that it started would inherit the namespace.
     */
    private final ExecutorService inside = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("pod-network").factory());
    private final Path directory;
    private final String nsenter;
    private final String namespace;
    private final Map<Integer, Sandbox> sandboxes = new HashMap<>();
    private int lastNumber = 255;

    /** The status and body of an HTTP response; the status is 0 if none came in time. */
    record Response(int status, String body) {
        boolean isSuccess() {
            return status / 100 == 2;
        }
    }

    /** Creates the network, or skips the test where that is not possible. */
    public PodNetwork(Path directory) throws IOException, InterruptedException {
        assumeTrue("root".equals(System.getProperty("user.name")), "SKIPPED: network namespaces need root");
        Stream.of("ip", "ss", "iptables-restore", "unshare", "setpriv").forEach(Tools::require);
        nsenter = Tools.require("nsenter").toString();
        assumeTrue(new ProcessBuilder("unshare", "--net", "--mount", "true").start().waitFor() == 0,
                "SKIPPED: this machine or container does not allow network namespaces");
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        namespace = "--net=" + callInside(PodNetwork::unshare).resolve("ns/net");
        atBridge("link set lo up", "link add pods address 02:00:00:00:00:01 type bridge",
                "address add " + GATEWAY + "/16 dev pods", "link set pods up");
        Files.writeString(directory.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n");
        Files.writeString(directory.resolve("resolv.conf"), """
                nameserver %s
                search infra.svc.cluster.local svc.cluster.local cluster.local
                options ndots:5
                """.formatted(GATEWAY));
    }

    /** Moves the current thread into a new network namespace, and returns the thread's folder in /proc. */
    @SuppressWarnings("restricted")
    private static Path unshare() throws IOException {
        Linker linker = Linker.nativeLinker();
        int result;
        try {
            result = (int) linker.downcallHandle(linker.defaultLookup().findOrThrow("unshare"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT)).invokeExact(CLONE_NEWNET);
        } catch (Throwable e) {
            throw new IOException("unshare(2) cannot be called", e);
        }
        if (result != 0) {
            throw new IOException("unshare(2) failed");
        }
        return Path.of("/proc/thread-self").toRealPath();
    }

    /** Creates the sandbox of a pod at an address that no pod has had. */
    public synchronized Sandbox attach(String pod) throws IOException {
        return attach(pod, ++lastNumber);
    }

    /** Creates the sandbox of a pod at the address of a deleted or vanished one. */
    synchronized Sandbox attachInPlaceOf(Sandbox earlier, String pod) throws IOException {
        earlier.close();
        return attach(pod, earlier.number);
    }

    private Sandbox attach(String pod, int number) throws IOException {
        Sandbox sandbox = new Sandbox(pod, number);
        sandboxes.put(number, sandbox);
        sandbox.connect();
        return sandbox;
    }

    /** Opens a TCP port that pods reach at {@link #GATEWAY}. */
    ServerSocket listen(int port) throws IOException {
        return callInside(() -> ServerSocketChannel.open().bind(new InetSocketAddress(GATEWAY, port)).socket());
    }

    DatagramSocket listenForDns() throws IOException {
        return callInside(() -> new DatagramSocket(new InetSocketAddress(GATEWAY, 53)));
    }

    /**
     * Sends one HTTP request on a connection of its own.
     *
     * @param request method and path
     * @param authorization empty for none
     * @param timeout for connecting, and for each wait for data
     */
    Response call(String address, int port, String request, String authorization, String body, Duration timeout,
            String... headers) {
        try (SocketChannel channel = callInside(SocketChannel::open)) {
            var socket = channel.socket();
            socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            // HTTP/1.0, so that the response is not chunked and ends with the connection.
            socket.getOutputStream().write((request + " HTTP/1.0\r\nHost: " + address + ":" + port + "\r\n"
                    + (authorization.isEmpty() ? "" : "Authorization: " + authorization + "\r\n")
                    + String.join("", Stream.of(headers).map(header -> header + "\r\n").toList())
                    + "Content-Type: application/json\r\nContent-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n"
                    + body).getBytes(UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return parts.length < 2
                    ? new Response(0, "the connection was closed")
                    : new Response(Integer.parseInt(parts[0].split(" ", 3)[1]), parts[1]);
        } catch (IOException e) {
            return new Response(0, e.toString());
        }
    }

    public boolean accepts(String address, int port) {
        try (SocketChannel channel = callInside(SocketChannel::open)) {
            channel.socket().connect(new InetSocketAddress(address, port), 1000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private <T> T callInside(Callable<T> task) throws IOException {
        try {
            return inside.submit(task).get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private void atBridge(String... ipCommands) {
        run(List.of(nsenter, namespace, "ip", "-batch", "-"), String.join("\n", ipCommands));
    }

    private static String run(List<String> command, String input) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (var writer = process.outputWriter()) {
                writer.write(input.isEmpty() ? "" : input + "\n");
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(command + " failed: " + output + input);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        sandboxes.values().forEach(sandbox -> Processes.kill(sandbox.pause));
        inside.close();
    }

    /** What the containers of one pod share: an address, a host name and the resolver's files. */
    public final class Sandbox {

        private final String pod;
        private final int number;

        /** Holds the namespaces, as Kubernetes' pause container does. It ends when its standard input is closed. */
        private final Process pause;

        private Sandbox(String pod, int number) throws IOException {
            this.pod = pod;
            this.number = number;
            Files.writeString(directory.resolve("hosts-" + number),
                    "127.0.0.1 localhost\n::1 localhost\n" + address() + " " + pod + "\n");
            pause = new ProcessBuilder("unshare", "--net", "--uts", "--mount", "--propagation=private", "sh", "-ec", """
                    echo "$1" > /proc/sys/kernel/hostname
                    mount -n --bind "$2" /etc/hosts
                    mount -n --bind resolv.conf /etc/resolv.conf
                    mount -n --bind nsswitch.conf /etc/nsswitch.conf
                    echo created
                    exec cat""", "pause", pod, "hosts-" + number).directory(directory.toFile())
                    .redirectErrorStream(true).start();
            String line = pause.inputReader().readLine();
            if (!"created".equals(line)) {
                pause.destroyForcibly();
                throw new IOException("the sandbox of " + pod + " cannot be created: " + line);
            }
        }

        private void connect() {
            atBridge("link add pod%d type veth peer name eth0 netns %d".formatted(number, pause.pid()),
                    "link set pod%d master pods up".formatted(number));
            // The MAC address follows from the IP address, so that ARP caches stay right when an address is reused.
            run(enter(directory, List.of("ip", "-batch", "-")), """
                    link set lo up
                    link set eth0 address 02:00:00:00:%02x:%02x up
                    address add %s/16 dev eth0""".formatted(number / 256, number % 256, address()));
        }

        public String pod() {
            return pod;
        }

        public String address() {
            return "10.244." + number / 256 + "." + number % 256;
        }

        boolean isOpen() {
            return pause.isAlive();
        }

        /** Returns a command line that runs the given one in this sandbox, in the same process. */
        public List<String> enter(Path workingDirectory, List<String> command) {
            if (!pause.isAlive()) {
                throw new IllegalStateException("the sandbox of " + pod + " is closed");
            }
            List<String> all = new ArrayList<>(List.of(nsenter, "--target=" + pause.pid(), "--net", "--uts", "--mount",
                    "--wd=" + workingDirectory));
            all.addAll(command);
            return all;
        }

        /** From now on no packet gets in or out, not even a FIN, an RST or an ICMP error. */
        public void dropAllPackets() {
            run(enter(directory, List.of("iptables-restore")), "*filter\n:INPUT DROP\n:OUTPUT DROP\nCOMMIT");
        }

        /** Leads each new connection from this pod to the Service to a random one of these. Existing ones stay. */
        void routeServiceTo(List<String> endpoints) {
            StringBuilder rules = new StringBuilder("*nat\n");
            for (int i = 0; i < endpoints.size(); i++) {
                rules.append("-A OUTPUT -d %s -m statistic --mode random --probability %s -j DNAT --to-destination %s\n"
                        .formatted(SERVICE, 1.0 / (endpoints.size() - i), endpoints.get(i)));
            }
            run(enter(directory, List.of("iptables-restore")), rules + "COMMIT");
        }

        /** Returns the established TCP connections from this pod to a port of its own, as ss prints them. */
        List<String> connectionsToItself(int port) {
            String filter = "dport = :%d and ( dst 127.0.0.0/8 or dst [::1] or dst %s )".formatted(port, address());
            return run(enter(directory, List.of("ss", "-Htn", "state", "established", filter)), "").lines().toList();
        }

        /** Takes the address off the network. */
        synchronized void close() {
            if (pause.isAlive()) {
                atBridge("link delete pod" + number);
                Processes.kill(pause);
            }
        }
    }
}
