package dev.roster.benchmarks.server;

import dev.roster.benchmarks.measure.ExecutableJar;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The server as {@code bin/roster build} leaves it: unpacked, with the launcher's JVM options and a trained AOT cache. */
public record LaunchedServer(Path jar, List<String> options, Path cache) {

    /** Takes about two minutes. This JVM must have the options of {@code jvm.options}. */
    public static LaunchedServer prepare(Path directory) throws IOException, InterruptedException {
        Path packed = ExecutableJar.of("registry-server").toAbsolutePath();
        Path home = Files.createTempDirectory(directory, "program").toAbsolutePath();

        var server = new LaunchedServer(home.resolve(packed.getFileName()), jvmOptions(), home.resolve("start-up.aot"));
        server.run("-Djarmode=tools", "-jar", packed.toString(), "extract", "--destination", home.toString());
        server.run("-cp", server.jar.toString(), "dev.roster.server.boot.SpringAotCompiler");
        server.run("-cp", server.jar.toString(), "dev.roster.server.cli.CacheTraining", server.cache.toString(),
                "cluster");
        return server;
    }

    /** Returns the launcher's JVM options, without the cache. */
    public static List<String> jvmOptions() {
        List<String> options = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.add("-XX:+UseCompactObjectHeaders");
        if (System.getProperty("os.name").equals("Linux")) {
            String flags = Runtime.getRuntime().availableProcessors() <= 2 ? "../few-cores.flags" : "../linux.flags";
            options.add("-XX:Flags=" + ExecutableJar.of("registry-server").toAbsolutePath().resolveSibling(flags));
        }
        return options;
    }

    /** Makes a member run this server. */
    public RosterProcessBuilder configure(RosterProcessBuilder member) {
        return member.untunedJvm().serverJar(jar).jvmOptions(optionsWithCache().toArray(String[]::new));
    }

    /** A cache that does not fit fails the start here, instead of spoiling the figures. */
    List<String> optionsWithCache() {
        return Stream.concat(options.stream(), Stream.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache)).toList();
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(options);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(arguments));
        if (new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor() != 0) {
            throw new IllegalStateException(command + " failed");
        }
    }
}
