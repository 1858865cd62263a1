package dev.roster.server.settings;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import org.slf4j.LoggerFactory;

/** Compares the heap with the memory that the whole process may use. */
public final class ProcessMemory {
    /** Code, stacks and buffers: what the process takes beside its heap. */
    public static final long BESIDE_HEAP_BYTES = 300L << 20;

    private ProcessMemory() {}

    /** Returns the bytes of the machine or the container, or those of {@code -XX:MaxRAM} if they are fewer. */
    public static long limit() {
        long memory = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        try {
            VMOption given = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption("MaxRAM");
            boolean isSet = given.getOrigin() != VMOption.Origin.DEFAULT
                    && given.getOrigin() != VMOption.Origin.ERGONOMIC;
            return isSet ? Math.min(memory, Long.parseLong(given.getValue())) : memory;
        } catch (IllegalArgumentException e) {
            // This JVM has no such option.
            return memory;
        }
    }

    public static boolean fits(long heap, long memory) {
        return heap + BESIDE_HEAP_BYTES <= memory;
    }

    /** The system kills a process that exceeds its limit without any message, so this is the only hint. */
    public static void warnIfShort() {
        long heap = Runtime.getRuntime().maxMemory();
        long memory = limit();
        if (!fits(heap, memory)) {
            LoggerFactory.getLogger(ProcessMemory.class).warn(
                    "This member has {} MiB of memory, but may need {} MiB beside its heap of {} MiB. The system may kill"
                            + " it under load: give it 1 GiB or more, or a lower -Xmx",
                    memory >> 20, BESIDE_HEAP_BYTES >> 20, heap >> 20);
        }
    }
}
