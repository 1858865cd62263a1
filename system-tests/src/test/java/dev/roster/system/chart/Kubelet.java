package dev.roster.system.chart;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays scheduler and node for a {@link ControlPlane}: runs its pods as {@link Containers}, probes their readiness, starts members again
 * that end, and stops those that are deleted. It knows no network policies.
 */
final class Kubelet implements AutoCloseable {

    private static final String PODS = "/api/v1/namespaces/infra/pods";

    /** Kubernetes waits as long, and twice as long each further time. */
    private static final Duration BACK_OFF = Duration.ofSeconds(10);

    private final ControlPlane kubernetes;
    private final Containers containers;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final HttpClient probes = HttpClient.newHttpClient();
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();

    /** What there is of one pod. */
    private static final class Running {
        private @Nullable Process process;
        private long startAt = System.nanoTime();
        private boolean stopped;
        private String told = "";
    }

    Kubelet(ControlPlane kubernetes, Path directory) throws IOException {
        this.kubernetes = kubernetes;
        this.containers = new Containers(directory, name -> Optional
                .of(kubernetes.call("GET", "/api/v1/namespaces/infra/secrets/" + name, ""))
                .filter(answer -> answer.statusCode() == 200)
                .map(answer -> new Manifest(JsonMapper.shared().readValue(answer.body(), Map.class))));
        var _ = loop.scheduleWithFixedDelay(this::look, 0, 500, TimeUnit.MILLISECONDS);
    }

    Containers containers() {
        return containers;
    }

    private void look() {
        try {
            List<Manifest> pods = kubernetes.require("GET", PODS, "").items("items");
            containers.name(
                    pods.stream().filter(Kubelet::isMember).map(pod -> Containers.ordinalOf(pod.name())).toList());
            for (Manifest pod : pods) {
                if (pod.find("spec.nodeName") == null) {
                    kubernetes.call("POST", PODS + "/" + pod.name() + "/binding", """
                            {"metadata": {"name": "%s"}, "target": {"kind": "Node", "name": "here"}}"""
                            .formatted(pod.name()));
                } else {
                    tend(pod, running.computeIfAbsent(pod.text("metadata.uid"), _ -> new Running()));
                }
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            System.out.println("The kubelet tries again: " + e);
        }
    }

    private static boolean isMember(Manifest pod) {
        return pod.text("spec.restartPolicy").equals("Always");
    }

    private void tend(Manifest pod, Running state) throws IOException {
        Process process = state.process;
        if (pod.find("metadata.deletionTimestamp") != null) {
            if (process == null || !process.isAlive()) {
                kubernetes.call("DELETE", PODS + "/" + pod.name(), """
                        {"gracePeriodSeconds": 0, "preconditions": {"uid": "%s"}}"""
                        .formatted(pod.text("metadata.uid")));
            } else if (!state.stopped) {
                state.stopped = true;
                process.destroy();
            }
        } else if (process == null) {
            if (System.nanoTime() - state.startAt >= 0) {
                state.process = containers.start(pod, pod.name(), pod.text("metadata.uid"));
            }
        } else if (process.isAlive()) {
            tell(pod, state, "Running", isMember(pod) && isReady(pod));
        } else if (isMember(pod)) {
            tell(pod, state, "Running", false);
            state.process = null;
            state.startAt = System.nanoTime() + BACK_OFF.toNanos();
        } else {
            tell(pod, state, process.exitValue() == 0 ? "Succeeded" : "Failed", false);
        }
    }

    private boolean isReady(Manifest pod) {
        URI probe = URI.create("http://" + containers.addressOf(Containers.ordinalOf(pod.name())) + ":7400"
                + pod.text("spec.containers.0.readinessProbe.httpGet.path"));
        return probes
                .sendAsync(HttpRequest.newBuilder(probe).timeout(Duration.ofSeconds(5)).build(),
                        BodyHandlers.discarding())
                .handle((answer, error) -> error == null && answer.statusCode() == 200).join();
    }

    private void tell(Manifest pod, Running state, String phase, boolean ready) {
        String status = """
                {"status": {"phase": "%s", "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}"""
                .formatted(phase, ready ? "True" : "False", pod.text("metadata.creationTimestamp"));
        if (!status.equals(state.told)) {
            kubernetes.require("PATCH", PODS + "/" + pod.name() + "/status", status);
            state.told = status;
        }
    }

    @Override
    public void close() {
        loop.close();
        probes.close();
        running.values().stream().flatMap(state -> Optional.ofNullable(state.process).stream())
                .forEach(process -> process.destroyForcibly().onExit().join());
    }
}
