package dev.roster.benchmarks.measure;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Reads the CPU time and allocation of another JVM's Java threads, which leaves out its compilers and its garbage collector. A
 * platform thread that ends loses what it has used since the last reading.
 */
public final class JvmMeter implements AutoCloseable {
    private static final double MILLION = 1e6;

    private final JMXConnector connector;
    private final ThreadMXBean threads;
    private final MemoryMXBean memory;
    private final Map<Long, Boolean> counted = new HashMap<>();
    private final Map<Long, Use> last = new HashMap<>();

    /** CPU time and allocated memory. */
    public record Use(double millis, double megabytes) {
        public static final Use NONE = new Use(0, 0);

        public Use plus(Use other) {
            return new Use(millis + other.millis, megabytes + other.megabytes);
        }

        public Use least(Use other) {
            return new Use(Math.min(millis, other.millis), Math.min(megabytes, other.megabytes));
        }
    }

    /** Attaches to a JVM of this user. */
    @SuppressWarnings("BanJNDI") // The address holds the stub of a local JVM, so nothing is looked up.
    public JvmMeter(long pid) throws IOException {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
            connector = JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
            machine.detach();
        } catch (AttachNotSupportedException e) {
            throw new IOException(e);
        }
        threads = ManagementFactory.getPlatformMXBean(connector.getMBeanServerConnection(), ThreadMXBean.class);
        memory = ManagementFactory.getPlatformMXBean(connector.getMBeanServerConnection(), MemoryMXBean.class);
    }

    /** Returns the use since the last call, without that of the threads that serve this meter. */
    public Use lap() {
        long[] ids = Arrays.stream(threads.getAllThreadIds()).filter(id -> counted.computeIfAbsent(id, this::counts))
                .toArray();
        long[] nanos = threads.getThreadCpuTime(ids);
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        Use sum = Use.NONE;
        for (int i = 0; i < ids.length; i++) {
            if (nanos[i] >= 0 && bytes[i] >= 0) {
                Use now = new Use(nanos[i] / MILLION, bytes[i] / MILLION);
                Use before = last.getOrDefault(ids[i], Use.NONE);
                last.put(ids[i], now);
                sum = sum.plus(new Use(now.millis - before.millis, now.megabytes - before.megabytes));
            }
        }
        return sum;
    }

    private boolean counts(long id) {
        ThreadInfo thread = threads.getThreadInfo(id);
        return thread != null && !thread.getThreadName().matches("(RMI|JMX) .*");
    }

    /** Returns the heap that is in use after a full collection. */
    public double liveMegabytes() {
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed() / MILLION;
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
