package dev.roster.server.lifecycle;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the memory used by the start to the system, once: a third of an idle server's footprint. The JVM would keep
 * it until load causes a collection, which may never happen.
 */
public final class StartupMemoryTrim {
    /** By then the JIT compilers have finished with the start and freed their memory. */
    private static final Duration AFTER_START = Duration.ofSeconds(4);

    /** With more in the heap, the full collection would pause the member for over 100 to 200 ms. */
    private static final long MAX_USED_BYTES = 200L * 1024 * 1024;

    /** A member that allocates more in a second is under load, and growing its heap again would slow it down. */
    private static final long QUIET_BYTES_PER_SECOND = 2L * 1024 * 1024;
    private static final int MAX_BUSY_SECONDS = 60;

    /** Free heap in percent. The minimum comes first, because it must never exceed the maximum. */
    private static final List<String> FREE_RATIOS = List.of("MinHeapFreeRatio", "MaxHeapFreeRatio");
    private static final String TIGHT = "20";

    private static final Logger log = LoggerFactory.getLogger(StartupMemoryTrim.class);

    private StartupMemoryTrim() {}

    /** Trims on another thread, once the member is idle. Only for a server that has the JVM to itself. */
    public static void dropSoon() {
        Thread.ofPlatform().daemon().name("start-garbage").start(() -> {
            try {
                keepHeadroom();
                Thread.sleep(AFTER_START);
                if (awaitQuiet(StartupMemoryTrim::allocatedInASecond) && isWorthIt()) {
                    drop();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (JMException | RuntimeException e) {
                log.debug("This JVM cannot release the memory used at startup", e);
            }
        });
    }

    /**
     * By default G1 keeps a trimmed heap so tight that it marks continuously under writes. This is not in
     * {@code jvm.options}, where it would stop a JVM whose user has set a lower maximum.
     */
    private static void keepHeadroom() {
        HotSpotDiagnosticMXBean jvm = jvm();
        if (Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
                && FREE_RATIOS.stream()
                        .allMatch(ratio -> jvm.getVMOption(ratio).getOrigin() == VMOption.Origin.DEFAULT)) {
            jvm.setVMOption(FREE_RATIOS.getFirst(), "60");
        }
    }

    /** Returns false if the member stays busy. */
    static boolean awaitQuiet(LongSupplier allocatedInASecond) {
        return LongStream.generate(allocatedInASecond).limit(MAX_BUSY_SECONDS)
                .anyMatch(bytes -> bytes < QUIET_BYTES_PER_SECOND);
    }

    private static long allocatedInASecond() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getTotalThreadAllocatedBytes();
        LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        return threads.getTotalThreadAllocatedBytes() - before;
    }

    /** The serial collector of small containers starts with a small heap and shrinks it slowly. */
    private static boolean isWorthIt() {
        Runtime heap = Runtime.getRuntime();
        return Boolean.parseBoolean(jvm().getVMOption("UseG1GC").getValue())
                && heap.totalMemory() - heap.freeMemory() <= MAX_USED_BYTES;
    }

    private static HotSpotDiagnosticMXBean jvm() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    }

    /** Collects, shrinks the Java heap and trims the native heap, then restores the heap ratios. */
    static void drop() throws JMException {
        HotSpotDiagnosticMXBean jvm = jvm();
        List<VMOption> usual = FREE_RATIOS.stream().map(jvm::getVMOption).toList();
        try {
            FREE_RATIOS.forEach(ratio -> jvm.setVMOption(ratio, TIGHT));
            System.gc();
        } finally {
            usual.reversed().forEach(ratio -> jvm.setVMOption(ratio.getName(), ratio.getValue()));
        }
        ManagementFactory.getPlatformMBeanServer().invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "systemTrimNativeHeap", new Object[0], new String[0]);
    }
}
