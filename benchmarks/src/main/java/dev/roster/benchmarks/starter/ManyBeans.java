package dev.roster.benchmarks.starter;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.benchmarks.measure.ExecutableJar;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.client.ConfigOperations;
import dev.roster.test.RosterProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what the starter costs in a {@linkplain GeneratedApplication web application} with 300 and with 3,000 beans:
 * the start, the first forecast, a repetition of it when nothing has changed, and refreshes of one property.
 *
 * <p>All figures are medians of the CPU time of Java threads, so without the JIT compiler and the garbage collector. The
 * application runs with the C1 compiler alone, whose code is ready early even on a busy machine. It asks for the
 * forecast itself instead of waiting five minutes, and sends no metadata. A refresh includes receiving and reporting
 * the version. Equal checksums mean that two starters forecast the same for the application's properties.
 *
 * <p>Arguments: rounds (default 3), then the absolute paths of other starter jars, which take turns with that of this
 * build. All other libraries are those of this build.
 */
public final class ManyBeans {
    private static final List<Integer> SIZES = List.of(300, 3000);

    private final PrintStream out;
    private final RosterProcess roster;
    private final Path work;
    private final List<String> libraries = new ArrayList<>();
    private final Map<String, Path> starters = new LinkedHashMap<>();
    private final Map<Setup, Map<String, List<Long>>> results = new LinkedHashMap<>();
    private int runs;

    private record Setup(String starter, int beans) {}

    private ManyBeans(PrintStream out, RosterProcess roster, Path work) {
        this.out = out;
        this.roster = roster;
        this.work = work;
    }

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (WorkDirectory work = WorkDirectory.of(new String[0], 0, "many-beans");
                RosterProcess roster = RosterProcess.builder().build()) {
            roster.start().awaitReady();
            new ManyBeans(System.out, roster, work.path()).run(args.length > 0 ? Integer.parseInt(args[0]) : 3,
                    Stream.of(args).skip(1).toList());
        }
        System.exit(0);
    }

    private void run(int rounds, List<String> otherStarters) throws IOException, InterruptedException {
        Path built = unpackLibraries();
        starters.put("this build", built);
        otherStarters.forEach(jar -> starters.put(jar, Path.of(jar)));
        for (int beans : SIZES) {
            GeneratedApplication application = GeneratedApplication.of(beans, work.resolve("beans" + beans),
                    classPath(built));
            for (int round = 0; round < rounds; round++) {
                for (Map.Entry<String, Path> starter : starters.entrySet()) {
                    measure(application, starter.getValue(),
                            results.computeIfAbsent(new Setup(starter.getKey(), beans), key -> new HashMap<>()));
                }
            }
        }
        print();
    }

    /** Returns the starter, which it leaves out of the libraries. */
    private Path unpackLibraries() throws IOException {
        List<Path> jars = new ArrayList<>();
        try (FileSystem archive = FileSystems.newFileSystem(ExecutableJar.of("startup-roster"));
                Stream<Path> entries = Files.list(archive.getPath("BOOT-INF/lib"))) {
            for (Path entry : entries.sorted().toList()) {
                jars.add(Files.copy(entry, work.resolve(String.valueOf(entry.getFileName()))));
            }
        }
        Path starter = jars.stream()
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("registry-client-starter-"))
                .findFirst().orElseThrow();
        jars.stream().filter(jar -> !jar.equals(starter)).map(Path::toString).forEach(libraries::add);
        return starter;
    }

    private String classPath(Path starter) {
        return starter + File.pathSeparator + String.join(File.pathSeparator, libraries);
    }

    private void measure(GeneratedApplication application, Path starter, Map<String, List<Long>> found)
            throws IOException, InterruptedException {
        String name = "measured-" + runs++;
        long version = publish(name, 0, application, "initial");
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms512m", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp",
                application.classes() + File.pathSeparator + classPath(starter), GeneratedApplication.MAIN_CLASS,
                "--server.port=-1", "--spring.application.name=" + name, "--spring.config.import=roster:",
                "--roster.config.timeout=60s", "--roster.config.metadata.enabled=false",
                "--roster.discovery.register=false", "--roster.client.addresses=" + roster.address(),
                "--roster.client.token=" + roster.issueToken(Role.APPLICATION),
                "--roster.client.last-good.directory=" + work.resolve(name)).redirectErrorStream(true).start();
        List<String> output = new ArrayList<>();
        try (BufferedReader lines = process.inputReader()) {
            int changes = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.add(line);
                if (line.equals(GeneratedApplication.AWAITS_CHANGE)) {
                    version = publish(name, version, application, "changed" + changes++);
                } else if (line.startsWith("RESULT ")) {
                    String[] words = line.split(" ", 3);
                    found.computeIfAbsent(words[1], key -> new ArrayList<>()).add(Long.parseLong(words[2]));
                }
            }
            if (process.waitFor() != 0) {
                throw new IllegalStateException("the application failed:\n" + String.join("\n", output));
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private long publish(String item, long version, GeneratedApplication application, String value) {
        String content = GeneratedApplication.CHANGED + ": " + value + "\n" + application.properties();
        PublishRequest request = new PublishRequest(ConfigFormat.YAML, content, null);
        ConfigOperations configs = roster.client().configs();
        return (version == 0 ? configs.create(item, request) : configs.publish(item, version, request))
                .version();
    }

    private void print() {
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
