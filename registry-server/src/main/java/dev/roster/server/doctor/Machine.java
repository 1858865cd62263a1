package dev.roster.server.doctor;

import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.ProcessMemory;
import java.time.LocalDate;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a server would have if it were started like this process.
 *
 * @param roster version of this program, null if it does not run from its jar
 * @param java version of its runtime
 * @param javaReleased the release date of that version
 * @param user the user that runs it
 * @param heap maximum heap in bytes
 * @param memory bytes of the machine, or of the container
 * @param openFiles the limit of open files and connections; empty where there is none
 */
public record Machine(@Nullable String roster, String java, LocalDate javaReleased, String user, long heap, long memory,
        OptionalLong openFiles) {

    /** Returns what this process has. */
    public static Machine present() {
        return new Machine(Machine.class.getPackage().getImplementationVersion(), System.getProperty("java.version"),
                LocalDate.parse(System.getProperty("java.version.date")), System.getProperty("user.name"),
                Runtime.getRuntime().maxMemory(), ProcessMemory.limit(),
                MemberCapacity.openFiles());
    }
}
