package dev.roster.server.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.LocalDate;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a server would have that is started as this process was.
 *
 * @param roster version of this program, null if it does not run from its jar
 * @param java version of its run time
 * @param javaReleased the day on which that came out
 * @param user who runs it
 * @param heap bytes that the heap may grow to
 * @param memory bytes of the machine, or of the container
 * @param openFiles how many files and connections it may have; empty where there is no such limit
 */
public record Machine(@Nullable String roster, String java, LocalDate javaReleased, String user, long heap, long memory,
        OptionalLong openFiles) {

    /** Returns what this process has. */
    public static Machine present() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new Machine(Machine.class.getPackage().getImplementationVersion(), System.getProperty("java.version"),
                LocalDate.parse(System.getProperty("java.version.date")), System.getProperty("user.name"),
                Runtime.getRuntime().maxMemory(), system.getTotalMemorySize(),
                system instanceof UnixOperatingSystemMXBean unix
                        ? OptionalLong.of(unix.getMaxFileDescriptorCount())
                        : OptionalLong.empty());
    }
}
