package dev.roster.server.lifecycle;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back, once, the memory that the start has taken: a third of what an idle server would keep. Left to itself the JVM keeps
 * it until a load makes it collect, which may be never.
 */
public final class StartupMemoryTrim {
    /** By then the compilers are done with the start, and have freed their own memory. */
    private static final Duration AFTER_START = Duration.ofSeconds(5);

    /** A full collection stops the member. With more in the heap, that would take longer than a tenth of a second or two. */
    private static final long MAX_USED_BYTES = 200L * 1024 * 1024;

    /** How much of the heap is left free, in per cent. The minimum comes first: it must never be above the maximum. */
    private static final List<String> FREE_RATIOS = List.of("MinHeapFreeRatio", "MaxHeapFreeRatio");
    private static final String TIGHT = "20";

    private static final Logger log = LoggerFactory.getLogger(StartupMemoryTrim.class);

    private StartupMemoryTrim() {}

    /** Does so in a moment, on a thread of its own. For a server that has the JVM to itself. */
    public static void dropSoon() {
        Thread.ofPlatform().daemon().name("start-garbage").start(() -> {
            try {
                Thread.sleep(AFTER_START);
                if (isWorthIt()) {
                    drop();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (JMException | RuntimeException e) {
                log.debug("This JVM keeps the memory of the start", e);
            }
        });
    }

    /** The serial collector of small containers begins with a small heap, and gives back slowly. */
    private static boolean isWorthIt() {
        Runtime heap = Runtime.getRuntime();
        return Boolean.parseBoolean(jvm().getVMOption("UseG1GC").getValue())
                && heap.totalMemory() - heap.freeMemory() <= MAX_USED_BYTES;
    }

    private static HotSpotDiagnosticMXBean jvm() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    }

    /** Collects, shrinks the heap and trims the native one. Afterwards the heap grows and shrinks as it did before. */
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
