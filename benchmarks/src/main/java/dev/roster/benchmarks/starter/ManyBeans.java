package dev.roster.benchmarks.starter;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.benchmarks.measure.ExecutableJar;
import dev.roster.benchmarks.measure.ProcessorUse;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what the starter costs in a {@linkplain GeneratedApplication web application} with 300 and with 3,000 beans.
 * The first argument is the mode:
 *
 * <ul>
 * <li>{@code forecast} (the default): the first forecast, a repetition of it when nothing has changed, and refreshes of
 * one property. The application asks for the forecast itself instead of waiting five minutes, and sends no metadata. A
 * refresh includes receiving and reporting the version. Equal checksums mean that two starters forecast the same.
 * <li>{@code start}: the start with the starter's defaults, beside one without the starter that reads a file.
 * <li>{@code idle}: the same applications with 3,000 beans run side by side, without requests. It counts the CPU time of
 * their whole processes from ready, with the JVM's default compilers.
 * </ul>
 *
 * <p>The figures of the first two are medians. Their CPU time is that of Java threads, so without the JIT compiler and the
 * garbage collector. They use the C1 compiler alone, whose code is ready early even on a busy machine.
 *
 * <p>Further arguments: rounds (default 3), or minutes for {@code idle} (15); then the absolute paths of other starter
 * jars, which take turns with that of this build. All other libraries are those of this build.
 */
public final class ManyBeans {
    private static final List<Integer> SIZES = List.of(300, 3000);
    private static final String NONE = "none";
    private static final String BUILT = "this build";
    private static final String C1 = "-XX:TieredStopAtLevel=1";

    private final PrintStream out;
    private final RosterProcess roster;
    private final Path work;
    /** By the name of the starter. */
    private final Map<String, String> classPaths = new LinkedHashMap<>();
    private final Map<Setup, Map<String, List<Long>>> results = new LinkedHashMap<>();
    private int runs;

    private record Setup(String starter, int beans) {}

    /** A running application, and the name of its item. */
    private record Run(Setup setup, GeneratedApplication application, String item, Process process) {}

    private ManyBeans(PrintStream out, RosterProcess roster, Path work, List<String> otherStarters) throws IOException {
        this.out = out;
        this.roster = roster;
        this.work = work;
        classPaths.put(NONE, String.join(File.pathSeparator, unpack("startup-bare")));
        List<String> libraries = unpack("startup-roster");
        classPaths.put(BUILT, String.join(File.pathSeparator, libraries));
        String others = libraries.stream().filter(jar -> !jar.contains("registry-client-starter-"))
                .collect(Collectors.joining(File.pathSeparator));
        otherStarters.forEach(jar -> classPaths.put(jar, jar + File.pathSeparator + others));
    }

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws IOException, InterruptedException {
        String mode = args.length > 0 ? args[0] : "forecast";
        int count = args.length > 1 ? Integer.parseInt(args[1]) : mode.equals("idle") ? 15 : 3;
        try (WorkDirectory work = WorkDirectory.of(new String[0], 0, "many-beans");
                RosterProcess roster = RosterProcess.builder().build()) {
            roster.start().awaitReady();
            ManyBeans benchmark = new ManyBeans(System.out, roster, work.path(), Stream.of(args).skip(2).toList());
            switch (mode) {
                case "forecast" -> benchmark.forecast(count);
                case "start" -> benchmark.start(count);
                case "idle" -> benchmark.idle(Duration.ofMinutes(count));
                default -> throw new IllegalArgumentException("the mode is forecast, start or idle, not " + mode);
            }
        }
        System.exit(0);
    }

    private void forecast(int rounds) throws IOException, InterruptedException {
        classPaths.remove(NONE);
        measure(rounds, GeneratedApplication.PROBING_CLASS, C1, "-Dserver.port=-1",
                "-Droster.config.metadata.enabled=false", "-Droster.discovery.register=false");
        printForecasts();
    }

    private void start(int rounds) throws IOException, InterruptedException {
        measure(rounds, GeneratedApplication.PLAIN_CLASS, C1, "-Dserver.port=0");
        out.println("| Starter | Beans | Elapsed, ms | Ratio | Main thread, ms | Ratio | Java threads, ms | Ratio |");
        out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        results.keySet().forEach(setup -> {
            out.printf(Locale.ROOT, "| %s | %,d |", setup.starter(), setup.beans());
            Stream.of("elapsed", "main", "start").forEach(result -> out.printf(Locale.ROOT, " %,.0f | %.2f |",
                    millis(setup, result), millis(setup, result) / millis(new Setup(NONE, setup.beans()), result)));
            out.println();
        });
    }

    private void idle(Duration time) throws IOException, InterruptedException {
        int beans = SIZES.getLast();
        GeneratedApplication application = generate(beans);
        Map<Run, ProcessorUse> running = new LinkedHashMap<>();
        try {
            for (String starter : classPaths.keySet()) {
                Run run = launch(new Setup(starter, beans), application, GeneratedApplication.PLAIN_CLASS,
                        "-Dserver.port=0");
                follow(run);
                running.put(run, ProcessorUse.of(run.process().toHandle()));
            }
            Thread.sleep(Duration.ofMinutes(1));
            Map<Run, Double> first = new HashMap<>();
            running.forEach((run, use) -> first.put(run, use.seconds()));
            Thread.sleep(time.minusMinutes(1));
            out.println("| Starter | CPU time, s | Share of a core | After the first minute, s |");
            out.println("| --- | ---: | ---: | ---: |");
            running.forEach((run, use) -> out.printf(Locale.ROOT, "| %s | %.2f | %.2f %% | %.2f |%n",
                    run.setup().starter(), use.seconds(), 100 * use.seconds() / time.toSeconds(),
                    use.seconds() - first.getOrDefault(run, 0.0)));
        } finally {
            running.keySet().forEach(run -> run.process().destroyForcibly());
        }
    }

    private void measure(int rounds, String mainClass, String... options) throws IOException, InterruptedException {
        for (int beans : SIZES) {
            GeneratedApplication application = generate(beans);
            for (int round = 0; round < rounds; round++) {
                for (String starter : classPaths.keySet()) {
                    Run run = launch(new Setup(starter, beans), application, mainClass, options);
                    try {
                        follow(run);
                    } finally {
                        run.process().destroyForcibly().waitFor();
                    }
                }
            }
        }
    }

    private GeneratedApplication generate(int beans) throws IOException {
        return GeneratedApplication.of(beans, work.resolve("beans" + beans),
                Objects.requireNonNull(classPaths.get(BUILT)));
    }

    private List<String> unpack(String artifact) throws IOException {
        Path folder = Files.createDirectory(work.resolve(artifact));
        List<String> jars = new ArrayList<>();
        try (FileSystem archive = FileSystems.newFileSystem(ExecutableJar.of(artifact));
                Stream<Path> entries = Files.list(archive.getPath("BOOT-INF/lib"))) {
            for (Path entry : entries.sorted().toList()) {
                jars.add(Files.copy(entry, folder.resolve(String.valueOf(entry.getFileName()))).toString());
            }
        }
        return jars;
    }

    private Run launch(Setup setup, GeneratedApplication application, String mainClass, String... options)
            throws IOException {
        String name = "measured-" + runs++;
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms512m", "-Xmx512m"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", application.classes() + File.pathSeparator + classPaths.get(setup.starter()),
                mainClass, "--server.address=127.0.0.1", "--spring.application.name=" + name));
        if (setup.starter().equals(NONE)) {
            command.add("--spring.config.import=file:"
                    + Files.writeString(work.resolve(name + ".yaml"), content(application, "initial")));
        } else {
            roster.client().configs().create(name, request(application, "initial"));
            command.addAll(List.of("--spring.config.import=roster:", "--roster.config.timeout=60s",
                    "--roster.client.addresses=" + roster.address(),
                    "--roster.client.token=" + roster.issueToken(Role.APPLICATION),
                    "--roster.client.last-good.directory=" + work.resolve(name)));
        }
        return new Run(setup, application, name, new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /** Notes the results of an application, until it is ready or has ended. */
    private void follow(Run run) throws IOException, InterruptedException {
        Map<String, List<Long>> found = results.computeIfAbsent(run.setup(), _ -> new HashMap<>());
        List<String> output = new ArrayList<>();
        BufferedReader lines = run.process().inputReader();
        int changes = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            output.add(line);
            if (line.equals(GeneratedApplication.READY)) {
                return;
            } else if (line.equals(GeneratedApplication.AWAITS_CHANGE)) {
                roster.client().configs().publish(run.item(), changes + 1L,
                        request(run.application(), "changed" + changes));
                changes++;
            } else if (line.startsWith("RESULT ")) {
                String[] words = line.split(" ", 3);
                found.computeIfAbsent(words[1], _ -> new ArrayList<>()).add(Long.parseLong(words[2]));
            }
        }
        if (run.process().waitFor() != 0) {
            throw new IllegalStateException("the application failed:\n" + String.join("\n", output));
        }
    }

    private static PublishRequest request(GeneratedApplication application, String value) {
        return new PublishRequest(ConfigFormat.YAML, content(application, value), null);
    }

    private static String content(GeneratedApplication application, String value) {
        return GeneratedApplication.CHANGED + ": " + value + "\n" + application.properties();
    }

    private void printForecasts() {
        out.println("| Starter | Beans | Start, ms | Forecast, ms | to start | to fewest beans | Repeated, ms"
                + " | First refresh, ms | Later refreshes, ms | Checksum |");
        out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | --- |");
        results.forEach((setup, found) -> {
            double forecast = millis(setup, "forecast");
            Set<String> checksums = found.getOrDefault("checksum", List.of()).stream()
                    .map(checksum -> Integer.toHexString(checksum.intValue())).collect(Collectors.toSet());
            out.printf(Locale.ROOT, "| %s | %,d | %,.0f | %,.0f | %.3f | %.1f | %,.0f | %,.0f | %,.0f | %s |%n",
                    setup.starter(), setup.beans(), millis(setup, "start"), forecast, forecast / millis(setup, "start"),
                    forecast / millis(new Setup(setup.starter(), SIZES.get(0)), "forecast"),
                    millis(setup, "repetition"),
                    millis(setup, "first"), millis(setup, "later"), String.join(", ", checksums));
        });
    }

    private double millis(Setup setup, String result) {
        List<Long> nanos = results.getOrDefault(setup, Map.of()).getOrDefault(result, List.of()).stream().sorted()
                .toList();
        return nanos.get(nanos.size() / 2) / 1e6;
    }
}
