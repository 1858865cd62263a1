package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.JavaCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The distribution starts with the image's options on any machine, with any cache and any options of its user. */
@EnabledOnOs(OS.LINUX)
@Tag("e2e")
class DistributionIT {
    private static final List<String> COLLECTORS = List.of("Serial", "Parallel", "G1", "Z", "Shenandoah");
    private static final String SMALL = "-XX:MaxRAM=512m -XX:+UseSerialGC ";

    @TempDir
    private Path folder;

    private Path jar = JavaCommand.distribution();

    /** @param flags the JVM's options that differ from its defaults */
    private record Started(String output, String flags, boolean withCache) {}

    @Test
    void aSmallContainerGetsTheCacheAndTheUsersOptionsWin() throws Exception {
        Started server = start(SMALL + "-XX:ActiveProcessorCount=2 -XX:MaxRAMPercentage=40 -XX:MaxInlineLevel=11"
                + " -XX:MaxGCPauseMillis=70");

        assertThat(server.withCache()).isTrue();
        assertThat(server.flags()).contains("MaxRAMPercentage=40.", "MaxInlineLevel=11 ", "MaxGCPauseMillis=70 ",
                "FreqInlineSize=120 ", "+UseCompactObjectHeaders", "+ExitOnOutOfMemoryError");
        assertThat(server.output()).contains("Starting AOT-processed");
    }

    @Test
    void aDamagedCacheIsLeftOut() throws Exception {
        damage("overwritten");

        Started server = start(SMALL);

        assertThat(server.withCache()).isFalse();
        assertThat(server.output()).contains("start-up.aot is damaged");
    }

    /** Every size with every collector; the processors take turns, so that each count meets each of both. */
    static Stream<Object[]> machines() {
        List<Integer> sizes = List.of(256, 512, 1024, 2048, 8192);
        List<Integer> processors = List.of(1, 2, 3, 8, 16);
        return sizes.stream().flatMap(size -> COLLECTORS.stream().map(collector -> new Object[]{size, collector,
                processors.get((sizes.indexOf(size) + COLLECTORS.indexOf(collector)) % processors.size())}));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("machines")
    void startsOnEveryMachine(int mebibytes, String collector, int processors) throws Exception {
        Started server = start("-XX:MaxRAM=%dm -XX:+Use%sGC -XX:ActiveProcessorCount=%d".formatted(mebibytes, collector,
                processors));

        assertThat(server.withCache()).as(server.output()).isEqualTo(!collector.equals("Z"));
        assertThat(server.flags().contains("FreqInlineSize=120")).isEqualTo(processors <= 2);
        assertThat(server.output().contains("The system may kill it")).isEqualTo(mebibytes < 1024);
        assertThat(server.output()).doesNotContain("[aot");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"missing, Serial", "empty, Parallel", "truncated, G1", "overwritten, G1", "unverifiable, Shenandoah"})
    void startsWithAnyCache(String damage, String collector) throws Exception {
        damage(damage);

        assertThat(start("-XX:MaxRAM=1g -XX:+Use" + collector + "GC").withCache()).isFalse();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"-Xshare:off, false", "-Xms8m, false", "-Xmn280m, false", "-Xms256m, true", "-Xmx96m, true",
            "-XX:-UseCompactObjectHeaders, false", "-XX:StartFlightRecording, false",
            "-Droster.jvm.tuning=false, false", "-Droster.jvm.tuning=true, true"})
    void startsWithOptionsOfItsUser(String option, boolean withCache) throws Exception {
        assertThat(start(SMALL + option).withCache()).isEqualTo(withCache);
    }

    @Test
    void assemblesOnlyIntoANewFolder() throws Exception {
        Path own = Files.writeString(folder.resolve("own"), "kept");

        try (Program assembly = Program.start(folder, Map.of(), Program.JDK.resolve("bin/java"), "-jar",
                Program.SERVER_JAR, "assemble", folder)) {
            assertThat(assembly.end(2)).contains(folder + " exists");
        }
        assertThat(own).hasContent("kept");
    }

    /** Goes on with a copy of the distribution. */
    private void damage(String kind) throws IOException, InterruptedException {
        Path home = folder.resolve("copy");
        Program.run(folder, "cp", "-a", jar.getParent(), home);
        jar = home.resolve(jar.getFileName());
        Path cache = home.resolve("start-up.aot");
        assertThat(cache.toFile().setWritable(true)).isTrue();
        try (RandomAccessFile file = new RandomAccessFile(cache.toFile(), "rw")) {
            switch (kind) {
                case "missing" -> Files.delete(cache);
                case "unverifiable" -> Files.delete(home.resolve("start-up.crc32"));
                case "empty" -> file.setLength(0);
                case "truncated" -> file.setLength(file.length() / 2);
                default -> {
                    file.seek(1 << 20);
                    file.write(new byte[1 << 20]);
                }
            }
        }
    }

    /** Starts the server, waits until it is ready, and stops it. */
    private Started start(String options) throws IOException, InterruptedException {
        int port = Program.freePort();
        List<Object> command = new ArrayList<>(List.of(Program.JDK.resolve("bin/java"),
                "@" + jar.resolveSibling("jvm.options"), "-XX:Flags=" + jar.resolveSibling("container.flags"), "-jar",
                jar, "--server.port=" + port, "--roster.cluster.port=" + Program.freePort()));
        try (Program server = Program.start(folder,
                Map.of("JDK_JAVA_OPTIONS", options + " -XX:TieredStopAtLevel=1"), command.toArray())) {
            server.awaitReady(port);
            String pid = Long.toString(server.process().pid());
            String flags = Program.run(folder, Program.JDK.resolve("bin/jcmd"), pid, "VM.flags");
            boolean withCache = Files.readString(Path.of("/proc", pid, "maps")).contains("start-up.aot");
            server.process().destroy();
            return new Started(server.end(143), flags, withCache);
        }
    }
}
