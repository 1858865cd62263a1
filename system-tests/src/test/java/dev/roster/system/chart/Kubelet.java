package dev.roster.system.chart;

import dev.roster.system.chart.PodNetwork.Sandbox;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The scheduler and the only node of a {@link ControlPlane}. It runs the pods of the namespace {@code infra} on a
 * {@link TestBed}, reports their status, stops those that are deleted, and gives them the DNS names that the headless
 * Services call for. A pod whose image is none of {@link Images} stays in ImagePullBackOff.
 *
 * <p>Beyond the differences of the test bed and its {@link ContainerRuntime}, it differs from Kubernetes in these ways:
 *
 * <ul>
 * <li>It polls the API server, and binds every pod at once: requests, affinities and the state of claims don't count.
 * <li>Only the first container of a pod runs. Its secrets are read once, when the pod starts.
 * <li>Every pod of a StatefulSet is taken for a member of the release {@code demo}, and for an endpoint of its Service
 * while it is ready. EndpointSlices route nothing, and network policies have no effect.
 * <li>The status has only phase, address, the condition Ready and the container's state. There are no events, and logs
 * are in files, not in the API.
 * </ul>
 */
final class Kubelet implements AutoCloseable {

    private static final String PODS = ControlPlane.NAMESPACE + "/pods";

    private final ControlPlane kubernetes;
    private final TestBed bed;
    private final Map<String, Slot> slots = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService terminations = Executors.newVirtualThreadPerTaskExecutor();

    /** What the node has of one pod. */
    private static final class Slot {
        private final Sandbox sandbox;
        private @Nullable Pod pod;
        private @Nullable Future<?> termination;
        private String waitingReason = "ContainerCreating";
        private boolean ready;
        private Instant lastTransition = Instant.now();
        private Map<String, Object> reported = Map.of();

        Slot(Sandbox sandbox) {
            this.sandbox = sandbox;
        }
    }

    /** Starts the node, or skips the test where there can be no test bed. */
    Kubelet(ControlPlane kubernetes, Path directory) throws IOException, InterruptedException {
        this.kubernetes = kubernetes;
        this.bed = new TestBed(directory, kubernetes);
        kubernetes.require("POST", "/api/v1/nodes", """
                {"metadata": {"name": "bed", "labels": {"topology.kubernetes.io/zone": "bed-a"}}}""");
        var _ = loop.scheduleWithFixedDelay(this::sync, 0, 1, TimeUnit.SECONDS);
    }

    /** Returns where the pods run. Pods are created and deleted through the control plane, not through the bed. */
    TestBed bed() {
        return bed;
    }

    private void sync() {
        try {
            List<Manifest> pods = kubernetes.require("GET", PODS, "").items("items");
            for (Manifest pod : pods) {
                sync(pod);
            }
            publishNames(pods);
        } catch (IOException | RuntimeException | AssertionError e) {
            bed.log("The kubelet tries again: " + e);
        }
    }

    private void sync(Manifest pod) throws IOException {
        String uid = pod.text("metadata.uid");
        if (pod.find("metadata.deletionTimestamp") != null) {
            if (!slots.containsKey(uid) || hasStopped(pod, slots.get(uid))) {
                slots.remove(uid);
                kubernetes.call("DELETE", PODS + "/" + pod.name(), """
                        {"gracePeriodSeconds": 0, "preconditions": {"uid": "%s"}}""".formatted(uid));
            }
        } else if (pod.find("spec.nodeName") == null) {
            kubernetes.call("POST", PODS + "/" + pod.name() + "/binding", """
                    {"metadata": {"name": "%s"}, "target": {"kind": "Node", "name": "bed"}}""".formatted(pod.name()));
        } else {
            if (!slots.containsKey(uid)) {
                slots.put(uid, new Slot(bed.attach(pod.name())));
            }
            Slot slot = slots.get(uid);
            if (slot.pod == null && pod.find("status.podIP") != null) {
                start(pod, slot);
            }
            report(pod, slot);
        }
    }

    private void start(Manifest pod, Slot slot) throws IOException {
        if (Images.entryPoint(pod.text("spec.containers.0.image")).isEmpty()) {
            slot.waitingReason = "ImagePullBackOff";
            return;
        }
        try {
            slot.pod = bed.run(pod, slot.sandbox, pod.text("metadata.uid"));
        } catch (IOException e) {
            bed.log(pod.name() + " cannot start yet: " + e.getMessage());
        }
    }

    /** Begins to stop a deleted pod, and returns whether that is done. */
    private boolean hasStopped(Manifest pod, Slot slot) {
        Pod running = slot.pod;
        if (slot.termination == null) {
            slot.termination = terminations.submit(() -> {
                if (running != null) {
                    bed.drain(running);
                }
                slot.sandbox.close();
                return null;
            });
        }
        report(pod, slot);
        return slot.termination.isDone();
    }

    private void report(Manifest manifest, Slot slot) {
        Optional<Pod> pod = Optional.ofNullable(slot.pod);
        boolean ready = pod.filter(Pod::isReady).isPresent();
        if (ready != slot.ready) {
            slot.ready = ready;
            slot.lastTransition = Instant.now();
        }
        List<Integer> exitCodes = pod.map(Pod::exitCodes).orElse(List.of());
        boolean finished = !exitCodes.isEmpty() && !Pod.restarts(manifest);
        Map<String, Object> state = finished
                ? Map.of("terminated", Map.of("exitCode", exitCodes.getLast()))
                : pod.flatMap(Pod::runningSince)
                        .map(since -> Map.<String, Object>of("running", Map.of("startedAt", timestamp(since))))
                        .orElse(Map.of("waiting",
                                Map.of("reason", exitCodes.isEmpty() ? slot.waitingReason : "CrashLoopBackOff")));
        String phase = finished ? (exitCodes.getLast() == 0 ? "Succeeded" : "Failed") : "Running";
        Map<String, Object> status = Map.of("phase", pod.isEmpty() ? "Pending" : phase,
                "podIP", slot.sandbox.address(),
                "conditions", List.of(Map.of("type", "Ready", "status", ready ? "True" : "False",
                        "lastTransitionTime", timestamp(slot.lastTransition))),
                "containerStatuses", List.of(Map.of("name", manifest.text("spec.containers.0.name"),
                        "ready", ready, "state", state, "restartCount", finished ? 0 : exitCodes.size())));
        if (!status.equals(slot.reported)) {
            kubernetes.require("PATCH", PODS + "/" + manifest.name() + "/status",
                    JsonMapper.shared().writeValueAsString(Map.of("status", status)));
            slot.reported = status;
        }
    }

    private static String timestamp(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private void publishNames(List<Manifest> pods) {
        Map<String, String> current = new HashMap<>();
        for (Manifest service : kubernetes.require("GET", ControlPlane.NAMESPACE + "/services", "").items("items")) {
            for (Manifest pod : pods) {
                Slot slot = slots.get(pod.text("metadata.uid"));
                if (slot != null && service.name().equals(pod.find("spec.subdomain"))
                        && pod.map("metadata.labels").entrySet().containsAll(service.map("spec.selector").entrySet())
                        && (slot.ready || Boolean.TRUE.equals(service.find("spec.publishNotReadyAddresses")))) {
                    current.put(pod.text("spec.hostname") + "." + service.name() + ".infra.svc",
                            slot.sandbox.address());
                }
            }
        }
        names.keySet().stream().filter(name -> !current.containsKey(name)).forEach(bed.dns()::remove);
        current.forEach(bed.dns()::add);
        names.clear();
        names.putAll(current);
    }

    @Override
    public void close() {
        loop.close();
        terminations.close();
        bed.close();
    }
}
