package dev.roster.system;

import dev.roster.test.JavaCommand;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A member whose JVM is sized as by the image in a container of 2 GiB. Unlike in a container nothing enforces that
 * limit, so tests compare the peak with it. Linux only.
 */
public final class ImageMemory {
    public static final int LIMIT_MIB = 2048;

    private ImageMemory() {}

    /** Returns a builder with the options of docker/Dockerfile. */
    public static RosterProcessBuilder member() {
        return RosterProcess.builder().untunedJvm().startTimeout(Duration.ofMinutes(5)).jvmOptions(
                "-XX:MaxRAM=" + LIMIT_MIB + "m",
                "-XX:Flags=" + JavaCommand.distribution().resolveSibling("container.flags"));
    }

    /** Returns the largest resident size that the running process has had. */
    public static long peakMib(RosterProcess member) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(member.pid()), "status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024).findFirst().orElseThrow();
    }
}
