package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures each direction with 1,000 services of 10 endpoints. A latency runs from before the write until a poll of the
 * other side shows it, one change at a time.
 */
@Isolated
@Timeout(1800)
@Tag("long")
class ControllerScaleIT {
    private static final int SERVICES = 1000;
    private static final int ENDPOINTS = 10;
    private static final int CHANGES = 500;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private ControllerBed bed;

    @BeforeEach
    void start() throws Exception {
        bed = new ControllerBed(KubernetesVersion.NEWEST, directory);
        bed.install("{services: ['vm-*']}");
    }

    @AfterEach
    void stop() {
        bed.close();
    }

    @Test
    void kubernetesToRoster() throws Exception {
        forAllServices(n -> bed.export("app-" + n, addresses(n, ENDPOINTS)));
        measure("Kubernetes to Roster", n -> bed.setEndpoints("app-" + n, addresses(n, ENDPOINTS + 1)),
                n -> bed.instances("app-" + n).size());
    }

    @Test
    void rosterToKubernetes() throws Exception {
        forAllServices(n -> addresses(n, ENDPOINTS).forEach(address -> bed.registerMachine("vm-" + n, address)));
        Map<Integer, String> sliceNames = new HashMap<>();
        measure("Roster to Kubernetes", n -> bed.registerMachine("vm-" + n, addresses(n, ENDPOINTS + 1).getLast()),
                n -> {
                    String name = sliceNames.computeIfAbsent(n,
                            _ -> bed.slices("vm-" + n).stream().map(Manifest::name).findFirst().orElse(null));
                    return name == null
                            ? 0
                            : bed.kubernetes.require("GET", ControllerBed.SLICES + "/" + name, "").items("endpoints")
                                    .size();
                });
    }

    private void measure(String direction, IntConsumer addEndpoint, Function<Integer, Integer> count) throws Exception {
        long start = System.nanoTime();
        Process controller = bed.start("a");
        for (int n = 0; n < SERVICES; n++) {
            while (count.apply(n) != ENDPOINTS) {
                assertThat(controller.isAlive()).isTrue();
                Thread.sleep(200);
            }
        }
        System.out.printf("%s: first sync in %.0f s%n", direction, (System.nanoTime() - start) / 1e9);
        bed.assertNoWritesFor(Duration.ofSeconds(30));
        List<Long> millis = new ArrayList<>();
        for (int n = 0; n < SERVICES; n += SERVICES / CHANGES) {
            long before = System.nanoTime();
            addEndpoint.accept(n);
            while (count.apply(n) == ENDPOINTS) {
                assertThat(controller.isAlive()).isTrue();
                Thread.sleep(5);
            }
            millis.add((System.nanoTime() - before) / 1_000_000);
        }
        Collections.sort(millis);
        long peak = ControllerBed.peakMebibytes(controller);
        System.out.printf("%s: p50 %d ms, p99 %d ms, max %d ms; peak RSS %d MiB%n", direction, millis.get(CHANGES / 2),
                millis.get(CHANGES * 99 / 100), millis.getLast(), peak);
        assertThat(peak).isLessThan(ControllerBed.MEMORY_MIB);
        assertThat(bed.status("problems")).isEmpty();
    }

    private static List<String> addresses(int service, int count) {
        return IntStream.range(service * 16, service * 16 + count)
                .mapToObj(n -> "10.244." + (1 + n / 256) + "." + n % 256).toList();
    }

    private static void forAllServices(IntConsumer task) {
        try (var threads = Executors.newFixedThreadPool(16)) {
            IntStream.range(0, SERVICES).mapToObj(n -> CompletableFuture.runAsync(() -> task.accept(n), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
