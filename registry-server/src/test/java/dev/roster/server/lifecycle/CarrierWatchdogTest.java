package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class CarrierWatchdogTest {
    private static final CompletableFuture<Boolean> RELEASE = new CompletableFuture<>();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Its initializer pins the thread that runs it, and all that wait for it. */
    private static final class Blocked {
        static final boolean RELEASED = RELEASE.join();
    }

    @Test
    void aVirtualThreadRunsAlthoughAllCarriersArePinnedAndWaitForIt() {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int carriers = scheduler.getParallelism();
        CarrierWatchdog watchdog = new CarrierWatchdog();
        AtomicInteger pinned = new AtomicInteger();
        try {
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> {
                    pinned.incrementAndGet();
                    if (Blocked.RELEASED) {
                        pinned.decrementAndGet();
                    }
                });
            }
            await().atMost(TIMEOUT).until(() -> pinned.get() == carriers);
            Thread.startVirtualThread(() -> RELEASE.complete(true));

            // The second probe waits in one queue behind the first, and the scheduler gets no other task.
            watchdog.check();
            watchdog.check();
            await().atMost(TIMEOUT).until(() -> pinned.get() == 0);

            await().atMost(TIMEOUT).untilAsserted(() -> {
                watchdog.check();
                assertThat(pinned).hasValue(0);
                assertThat(scheduler.getParallelism()).isEqualTo(carriers);
            });
        } finally {
            RELEASE.complete(true);
        }
    }
}
