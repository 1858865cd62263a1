package dev.roster.server.lifecycle;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds carrier threads while no virtual thread can start. A virtual thread that loads or initializes a class keeps its
 * carrier when it waits for a lock, such as that of a jar. If all carriers wait like that, and the next to get the lock
 * is a virtual thread without one, no request is ever served again. With two cores that takes only three requests.
 *
 * <p>The Kubernetes controller compiles this file too, so it may use only the JDK, SLF4J and JSpecify.
 */
public final class CarrierWatchdog {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The JDK's limit for the scheduler's pool. */
    private static final int MAX_CARRIERS = 256;

    /** New carriers can get pinned too, by the requests that have queued up. */
    private static final int GROWTH = 4;

    /** Far more than a queue of the scheduler holds at first, 512. */
    private static final int MAX_TASKS_FOR_A_CARRIER = 65_536;

    private static final Logger log = LoggerFactory.getLogger(CarrierWatchdog.class);

    private final VirtualThreadSchedulerMXBean scheduler = ManagementFactory
            .getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final int usual = scheduler.getParallelism();
    private @Nullable Thread probe;
    private boolean stalled;

    CarrierWatchdog() {}

    /** Watches until the process ends. Only for a program that has the JVM to itself. */
    public static void start() {
        Thread.ofPlatform().daemon().name("carrier-watchdog").start(() -> {
            CarrierWatchdog watchdog = new CarrierWatchdog();
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(INTERVAL.toNanos());
                watchdog.check();
            }
        });
    }

    /** Logs only after the recovery, because the log's lock may be the one that all wait for. */
    void check() {
        int carriers = scheduler.getParallelism();
        if (probe != null && probe.isAlive()) {
            stalled = true;
            scheduler.setParallelism(Math.max(carriers, Math.min(MAX_CARRIERS, carriers * GROWTH)));
            startACarrier(probe);
            probe = Thread.startVirtualThread(() -> {});
        } else if (stalled) {
            stalled = false;
            probe = Thread.startVirtualThread(() -> log.warn(
                    "Requests waited for a second or more, because all carrier threads were busy or blocked. Using {} instead of {} until they are free",
                    carriers, usual));
        } else if (carriers > usual && scheduler.getMountedVirtualThreadCount() < usual) {
            scheduler.setParallelism(usual);
        } else if (scheduler.getQueuedVirtualThreadCount() > 0) {
            probe = Thread.startVirtualThread(() -> {});
        }
    }

    /**
     * The scheduler starts a carrier only for a task that finds its queue empty, or fills it. This thread's queue holds the
     * probe, so it is filled. The new carrier starts further ones while tasks wait.
     */
    private void startACarrier(Thread waiting) {
        int mounted = scheduler.getMountedVirtualThreadCount();
        for (int i = 0; i < MAX_TASKS_FOR_A_CARRIER && mounted < scheduler.getParallelism() && waiting.isAlive()
                && scheduler.getMountedVirtualThreadCount() <= mounted; i++) {
            Thread.startVirtualThread(() -> {});
        }
    }
}
