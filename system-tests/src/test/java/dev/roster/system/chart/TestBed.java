package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.chart.PodNetwork.Response;
import dev.roster.system.chart.PodNetwork.Sandbox;
import dev.roster.system.image.BuiltImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the rendered chart the way Kubernetes would, with the chart's variables, arguments and certificates: each
 * {@link Pod} has its own {@linkplain PodNetwork network namespace} and a new address, and a
 * {@linkplain ClusterDns DNS name} only while it has an address. Either the test decides when pods go and come back, or
 * a real control plane does, through the {@link Kubelet}. Needs root; {@code -Droster.server.jar} selects another
 * server.
 *
 * <p>It differs from Kubernetes in these ways:
 *
 * <ul>
 * <li>There is no scheduler or network policy, and memory limits only size the JVM. Volumes are folders, and {@link Images},
 * {@link ContainerRuntime} and {@link ServiceProxy} are stand-ins.
 * <li>To save CPU time, the JVMs of those images use only C1.
 * <li>All pods are on one bridge. A vanished node drops all packets, while the address of a deleted pod fails in ARP.
 * <li>A vanished pod leaves the Service when its readiness probe has failed, and DNS at once. Kubernetes takes 40 to 50
 * s for the first, and does the second only when the pod is deleted by force. Its volume keeps writes that were not
 * synced.
 * <li>Only jobs and clients can reach the Service. The test itself calls the {@link #endpoints} directly.
 * </ul>
 */
final class TestBed implements AutoCloseable {

    static final String SERVICE_NAME = "demo-roster.infra.svc";

    /** For whatever has to happen but is not timed. */
    static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Where OpenShift's ranges of user ids begin. */
    private static final int FIRST_ASSIGNED_ID = 1_000_000_000;

    private final Path directory;
    private final Release release;
    private final Containers containers;
    private final PodNetwork network;
    private final ClusterDns dns;
    private final NavigableMap<Integer, Pod> members = new ConcurrentSkipListMap<>();
    private final List<Pod> history = new CopyOnWriteArrayList<>();
    private final List<Sandbox> released = new ArrayList<>();
    private final List<Process> others = new CopyOnWriteArrayList<>();
    private final List<Pod> workloads = new CopyOnWriteArrayList<>();
    private final Map<String, BuiltImage> images = new ConcurrentHashMap<>();
    private final ContainerRuntime runtime;
    private final ServiceProxy proxy;
    private final Random random;
    private double addressReuse;
    private volatile String authorization = "";

    /**
     * Creates an empty bed, or skips the test where that is not possible.
     *
     * @param directory gets the volumes, a log for each pod name, and {@code events.log}
     * @param values of the chart, as {@link Release} takes them
     */
    TestBed(Path directory, String values, long seed) throws IOException, InterruptedException {
        Release rendered = new Release(values);
        this(directory, rendered, rendered::find, seed);
    }

    /** Creates a bed for the {@link Kubelet}, with the secrets and the Service of its control plane. */
    TestBed(Path directory, ControlPlane kubernetes) throws IOException, InterruptedException {
        this(directory, new Release(""), kubernetes::find, new Random().nextLong());
    }

    /** @param objects finds one by kind and name */
    private TestBed(Path directory, Release release, BiFunction<String, String, Optional<Manifest>> objects, long seed)
            throws IOException, InterruptedException {
        this.directory = directory.toAbsolutePath();
        this.random = new Random(seed);
        this.release = release;
        containers = new Containers(directory, name -> objects.apply("Secret", name));
        runtime = new ContainerRuntime(FIRST_ASSIGNED_ID + 10_000 * new Random(seed).nextInt(10_000));
        network = new PodNetwork(directory.resolve("network"));
        dns = new ClusterDns(network.listenForDns());
        dns.add(SERVICE_NAME, PodNetwork.SERVICE);
        proxy = new ServiceProxy(this::endpoints, () -> objects.apply("Service", "demo-roster")
                .filter(service -> "ClientIP".equals(service.find("spec.sessionAffinity"))).isPresent(), this::log);
        log("Logs are in " + this.directory + ", the seed is " + seed);
    }

    static String podName(int ordinal) {
        return "demo-roster-" + ordinal;
    }

    static String dnsName(int ordinal) {
        return podName(ordinal) + ".demo-roster-headless.infra.svc";
    }

    /** Installs the chart, and waits until all members are ready. */
    void install(int replicas) throws IOException {
        release.render(replicas);
        IntStream.range(0, replicas).forEach(this::start);
        awaitAllReady();
        // Only the member that has created the admin keeps its file.
        Path password = members().stream().map(pod -> containers.claim("data-" + pod.name()).resolve("admin-password"))
                .filter(Files::exists).findFirst().orElseThrow();
        authorization = "Basic "
                + Base64.getEncoder().encodeToString(("admin:" + Files.readString(password).strip()).getBytes(UTF_8));
        authorization = "Bearer " + issueToken("admin");
    }

    /**
     * Changes the number of members as {@code helm upgrade} and the StatefulSet controller do, and waits for the
     * rollout.
     */
    void scale(int replicas) throws IOException, InterruptedException {
        int before = release.replicas();
        log("helm upgrade to " + replicas + " members");
        Chart chart = release.render(replicas);
        if (replicas < before) {
            runJob(chart.pod("shrink"), "demo-roster-shrink");
        }
        IntStream.range(before, replicas).forEach(this::start);
        drain(IntStream.range(replicas, before).toArray());
        for (int ordinal = Math.min(before, replicas) - 1; ordinal >= 0; ordinal--) {
            awaitAllReady();
            drain(ordinal);
            start(ordinal);
        }
        awaitAllReady();
    }

    /** From now on a new pod gets, with this probability, the address that a pod of another name has released last. */
    synchronized void reuseAddresses(double probability) {
        addressReuse = probability;
    }

    /**
     * Creates the pod of a member that has none. Until then that member is as good as Pending: it has no address and no
     * name.
     */
    Pod start(int ordinal) {
        assertThat(members).doesNotContainKey(ordinal);
        try {
            Sandbox sandbox = attach(podName(ordinal));
            dns.add(dnsName(ordinal), sandbox.address());
            return run(release.podTemplate(), sandbox, UUID.randomUUID().toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on pods get this image in place of the stand-in of that name. */
    void load(String name, BuiltImage image) {
        images.put(name, image);
    }

    /** Starts the container of a member, a job or an application in its sandbox. */
    Pod run(Manifest template, Sandbox sandbox, String uid) throws IOException {
        ProcessBuilder process = runtime.prepare(template, containers.create(template, sandbox.pod(), uid),
                images.get(template.text("spec.containers.0.image")), sandbox);
        Pod pod = new Pod(template, process, sandbox, network, this::log);
        if (pod.name().matches("demo-roster-\\d+")) {
            history.add(pod);
            members.put(Containers.ordinalOf(pod.name()), pod);
        } else if (pod.name().startsWith("demo-roster-replica-")) {
            history.add(pod);
        } else {
            workloads.add(pod);
            proxy.serve(sandbox);
        }
        return pod;
    }

    /** Deletes a pod gracefully, and waits until it is gone. */
    void drain(Pod pod) throws InterruptedException {
        log(pod.name() + " is drained");
        pod.terminate();
        if (members.containsValue(pod)) {
            forget(Containers.ordinalOf(pod.name()));
        }
        pod.sandbox().close();
        log(pod.name() + " is gone");
    }

    /** Deletes the pods of members gracefully and at the same time, and waits until they are gone. */
    void drain(int... ordinals) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var drains = IntStream.of(ordinals).mapToObj(ordinal -> threads.submit(() -> {
                drain(member(ordinal));
                return ordinal;
            })).toList();
            assertThat(drains).allSatisfy(drain -> assertThat(drain).succeedsWithin(PATIENCE));
        }
    }

    /** Lets the node of a member die without closing its connections, and deletes the pod by force. */
    void vanish(int ordinal) {
        log(podName(ordinal) + " vanishes with its node");
        member(ordinal).vanish();
        forget(ordinal);
    }

    /**
     * Starts a process in a pod of its own, from which the Service can be reached.
     *
     * @return its address
     */
    String startClient(String name, List<String> command, Map<String, String> environment) throws IOException {
        Sandbox sandbox = attach(name);
        proxy.serve(sandbox);
        ProcessBuilder process = new ProcessBuilder(
                sandbox.enter(Files.createDirectories(directory.resolve(name)), command)).redirectErrorStream(true)
                .redirectOutput(containers.logOf(name).toFile());
        process.environment().clear();
        process.environment().putAll(environment);
        others.add(process.start());
        return sandbox.address();
    }

    Pod member(int ordinal) {
        return Objects.requireNonNull(members.get(ordinal), () -> podName(ordinal) + " has no pod");
    }

    /** Returns the pods that members have now, by ordinal. */
    List<Pod> members() {
        return List.copyOf(members.values());
    }

    /** Returns the read replicas to which the Service leads. */
    List<Pod> readyReplicas() {
        return history.stream().filter(pod -> pod.isReady() && pod.name().contains("-replica-")).toList();
    }

    /** Returns all pods that members have had, oldest first. */
    List<Pod> history() {
        return List.copyOf(history);
    }

    /** Returns all pods that jobs and applications have had, oldest first. */
    List<Pod> workloads() {
        return List.copyOf(workloads);
    }

    /** Returns the addresses to which the Service leads. */
    List<String> endpoints() {
        return history.stream().filter(Pod::isReady).map(Pod::address).distinct().toList();
    }

    /** Returns the connections that members have to their own Raft port. */
    List<String> selfConnections() {
        return members().stream().flatMap(pod -> pod.sandbox().connectionsToItself(Pod.RAFT_PORT).stream()
                .map(connection -> pod.name() + ": " + connection.replaceAll("\\s+", " "))).toList();
    }

    Containers containers() {
        return containers;
    }

    ClusterDns dns() {
        return dns;
    }

    PodNetwork network() {
        return network;
    }

    void awaitAllReady() {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(members())
                .filteredOn(pod -> !pod.isReady() || pod.readyAt().isEmpty()).extracting(Pod::name)
                .as("pods that are not ready").isEmpty());
    }

    /** Returns the ordinal of the leader. */
    int leader() {
        return Containers.ordinalOf(await("a leader").atMost(PATIENCE).until(
                () -> require(members().getFirst(), "GET /api/v1/cluster", "").path("leader"), JsonNode::isString)
                .asString());
    }

    String issueToken(String role) {
        return require(members().getFirst(), "POST /api/v1/tokens", """
                {"description": "test bed", "role": "%s"}""".formatted(role)).get("secret").asString();
    }

    /** Sends a request, given as method and path, with the role admin. */
    Response call(String address, String request, String body, Duration timeout) {
        return network.call(address, Pod.HTTP_PORT, request, authorization, body, timeout);
    }

    /** Sends a request that has to succeed. */
    JsonNode require(Pod pod, String request, String body) {
        Response response = call(pod.address(), request, body, Duration.ofSeconds(30));
        assertThat(response.isSuccess()).as("%s at %s: %s", request, pod.name(), response).isTrue();
        return JsonMapper.shared().readTree(response.body());
    }

    /** Prints an event, and adds it to {@code events.log}. */
    void log(String event) {
        String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + event + "\n";
        System.out.print(line);
        try {
            Files.writeString(directory.resolve("events.log"), line, StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void runJob(Manifest template, String name) throws IOException {
        Pod job = run(template, attach(name), UUID.randomUUID().toString());
        await(name).atMost(PATIENCE).until(() -> !job.exitCodes().isEmpty());
        assertThat(job.exitCodes()).as(() -> contentOf(containers.logOf(name).toFile())).containsExactly(0);
        job.sandbox().close();
    }

    /** Creates the sandbox of a pod. */
    synchronized Sandbox attach(String pod) throws IOException {
        Optional<Sandbox> earlier = random.nextDouble() < addressReuse
                ? released.reversed().stream().filter(one -> !one.pod().equals(pod)).findFirst()
                : Optional.empty();
        earlier.ifPresent(released::remove);
        Sandbox sandbox = earlier.isPresent() ? network.attachInPlaceOf(earlier.get(), pod) : network.attach(pod);
        log(pod + " starts at " + sandbox.address() + earlier.map(one -> ", which " + one.pod() + " had").orElse(""));
        return sandbox;
    }

    private synchronized void forget(int ordinal) {
        dns.remove(dnsName(ordinal));
        released.add(member(ordinal).sandbox());
        members.remove(ordinal);
    }

    @Override
    public void close() {
        proxy.close();
        history.forEach(Pod::close);
        workloads.forEach(Pod::close);
        others.forEach(Processes::kill);
        dns.close();
        network.close();
    }
}
