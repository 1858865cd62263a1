package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Processes;
import dev.roster.system.chart.PodNetwork.Sandbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A pod on a {@link TestBed}, treated as a kubelet does: with the chart's startup, readiness and liveness probes, and a
 * restart with back-off when the container exits. Probes are plain HTTP, and a preStop hook can only be a sleep. The
 * container of a job runs once, without probes.
 */
final class Pod {

    static final int HTTP_PORT = 7400;
    static final int RAFT_PORT = 7401;

    private static final Duration FIRST_BACK_OFF = Duration.ofSeconds(10);
    private static final Duration LONGEST_BACK_OFF = Duration.ofMinutes(5);
    private static final Duration STOPWATCH_PERIOD = Duration.ofMillis(300);

    private final Manifest template;
    private final Manifest container;
    private final ProcessBuilder command;
    private final Sandbox sandbox;
    private final PodNetwork network;
    private final Consumer<String> events;
    private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();
    private @Nullable Process process;
    private volatile boolean deleted;
    private volatile boolean ready;
    private volatile @Nullable Instant runningSince;
    private volatile @Nullable Instant listeningAt;
    private volatile @Nullable Instant readyAt;

    /** Starts the container. */
    Pod(Manifest template, ProcessBuilder command, Sandbox sandbox, PodNetwork network, Consumer<String> events) {
        this.template = template;
        this.container = template.items("spec.containers").getFirst();
        this.command = command;
        this.sandbox = sandbox;
        this.network = network;
        this.events = events;
        inBackground(this::supervise);
        if (restarts(template)) {
            inBackground(this::timeStart);
        }
    }

    /** Returns false for the pod of a job or a test. */
    static boolean restarts(Manifest pod) {
        return !"Never".equals(pod.find("spec.restartPolicy"));
    }

    String name() {
        return sandbox.pod();
    }

    String address() {
        return sandbox.address();
    }

    /** Returns the container's first port, at which it is probed. */
    int port() {
        return (int) container.get("ports.0.containerPort");
    }

    Sandbox sandbox() {
        return sandbox;
    }

    /** Returns whether the Service leads here. That lags behind the server by the period and threshold of the probe. */
    boolean isReady() {
        return ready;
    }

    /** Returns when the container was started, if it runs. */
    Optional<Instant> runningSince() {
        return Optional.ofNullable(runningSince);
    }

    /** Returns the user id, the group id and the further groups of the container's process, as the kernel has them. */
    synchronized String identity() {
        try (var lines = Files.lines(Path.of("/proc/" + Objects.requireNonNull(process).pid() + "/status"))) {
            return lines.filter(line -> line.matches("(Uid|Gid|Groups):.*")).map(line -> line.split("\\s+"))
                    .map(words -> words.length > 1 ? words[1] : "").collect(Collectors.joining(":"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when the HTTP port first accepted a connection. */
    Optional<Instant> listeningAt() {
        return Optional.ofNullable(listeningAt);
    }

    /** Returns when the server first reported ready, which is checked much more often than the probe does. */
    Optional<Instant> readyAt() {
        return Optional.ofNullable(readyAt);
    }

    /** Returns the exit codes of containers that ended although the pod was not deleted. */
    List<Integer> exitCodes() {
        return List.copyOf(exitCodes);
    }

    /** Leaves the Service, runs the preStop hook, sends SIGTERM, and SIGKILL at the end of the grace period. */
    void terminate() throws InterruptedException {
        Process running = markDeleted();
        ready = false;
        if (running != null) {
            stop(running);
        }
    }

    /**
     * Ends the container without a packet. The Service leads here until the readiness probe has failed often enough.
     */
    void vanish() {
        sandbox.dropAllPackets();
        kill();
    }

    /** Kills the container, which is restarted. */
    synchronized void crash() {
        Objects.requireNonNull(process).destroyForcibly();
    }

    /** Ends the container and the probes. */
    void close() {
        kill();
        ready = false;
    }

    private void kill() {
        Process running = markDeleted();
        if (running != null) {
            Processes.kill(running);
        }
    }

    private synchronized @Nullable Process markDeleted() {
        deleted = true;
        return process;
    }

    private void stop(Process running) throws InterruptedException {
        Instant deadline = Instant.now().plus(seconds(template, "spec.terminationGracePeriodSeconds", 30));
        if (container.find("lifecycle.preStop") != null) {
            assertThat(container.find("lifecycle.preStop.sleep")).as("the only supported preStop hook").isNotNull();
            Thread.sleep(seconds(container, "lifecycle.preStop.sleep.seconds", 0));
        }
        // Process.destroy would also close standard input, at which the JVM halts.
        running.toHandle().destroy();
        if (!running.waitFor(Duration.between(Instant.now(), deadline))) {
            events.accept(name() + " is killed at the end of its grace period");
            running.destroyForcibly().waitFor();
        }
    }

    private void supervise() throws InterruptedException {
        Duration backOff = FIRST_BACK_OFF;
        for (Process running = startContainer(); running != null; running = startContainer()) {
            Process probed = running;
            runningSince = Instant.now();
            if (restarts(template)) {
                inBackground(() -> probe(probed));
            }
            int code = running.waitFor();
            runningSince = null;
            if (deleted) {
                return;
            }
            ready = false;
            exitCodes.add(code);
            if (!restarts(template)) {
                events.accept(name() + " exited with code " + code);
                return;
            }
            events.accept(name() + " exited with code " + code + ", restart in " + backOff.toSeconds() + " s");
            Thread.sleep(backOff);
            backOff = Duration.ofSeconds(Math.min(2 * backOff.toSeconds(), LONGEST_BACK_OFF.toSeconds()));
        }
    }

    private synchronized @Nullable Process startContainer() {
        if (deleted) {
            return null;
        }
        try {
            process = command.start();
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void probe(Process running) throws InterruptedException {
        Probe startup = new Probe("startupProbe");
        while (!startup.next()) {
            if (!running.isAlive() || stopIfFailed(startup, running)) {
                return;
            }
        }
        inBackground(() -> probeReadiness(running));
        Probe liveness = new Probe("livenessProbe");
        do {
            liveness.next();
        } while (running.isAlive() && !stopIfFailed(liveness, running));
    }

    private boolean stopIfFailed(Probe probe, Process running) throws InterruptedException {
        if (probe.hasFailed() && !deleted) {
            events.accept(name() + " failed its " + probe.kind);
            stop(running);
        }
        return probe.hasFailed();
    }

    private void probeReadiness(Process running) throws InterruptedException {
        Probe readiness = new Probe("readinessProbe");
        // A vanished pod is still ready, and is probed until it is not.
        while (running.isAlive() || (deleted && ready)) {
            boolean passed = readiness.next();
            synchronized (this) {
                if (passed && !ready && !deleted && running.isAlive()) {
                    ready = true;
                    events.accept(name() + " is in the Service");
                } else if (readiness.hasFailed() && ready) {
                    ready = false;
                    events.accept(name() + " at " + address() + " failed its readinessProbe");
                }
            }
        }
    }

    private void timeStart() throws InterruptedException {
        while (!deleted && !network.accepts(address(), port())) {
            Thread.sleep(STOPWATCH_PERIOD);
        }
        if (deleted) {
            return;
        }
        Instant listening = Instant.now();
        listeningAt = listening;
        Probe readiness = new Probe("readinessProbe");
        while (!deleted && !readiness.passes()) {
            Thread.sleep(STOPWATCH_PERIOD);
        }
        if (!deleted) {
            readyAt = Instant.now();
            events.accept("%s reports ready %d ms after it began to listen".formatted(name(),
                    Duration.between(listening, Instant.now()).toMillis()));
        }
    }

    private static Duration seconds(Manifest manifest, String path, int byDefault) {
        return Duration.ofSeconds(manifest.find(path) instanceof Number number ? number.intValue() : byDefault);
    }

    private void inBackground(Task task) {
        Thread.ofVirtual().name(name()).start(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    /** One of the container's probes, with Kubernetes' defaults. */
    private final class Probe {

        private final String kind;
        private Instant due = Instant.now();
        private int failures;

        Probe(String kind) {
            this.kind = kind;
        }

        /** Waits until the probe is due, and returns whether it passes. */
        boolean next() throws InterruptedException {
            Thread.sleep(Duration.between(Instant.now(), due));
            due = Instant.now().plus(seconds(container, kind + ".periodSeconds", 10));
            failures = passes() ? 0 : failures + 1;
            return failures == 0;
        }

        /** A deleted pod passes no probe, even if another pod has its address now. */
        boolean passes() {
            return !deleted && network.call(address(), port(), "GET " + container.text(kind + ".httpGet.path"), "",
                    "", seconds(container, kind + ".timeoutSeconds", 1)).isSuccess();
        }

        boolean hasFailed() {
            return failures >= Integer.parseInt(container.text(kind + ".failureThreshold"));
        }
    }
}
