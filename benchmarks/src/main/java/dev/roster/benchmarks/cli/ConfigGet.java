package dev.roster.benchmarks.cli;

import dev.roster.api.security.Role;
import dev.roster.benchmarks.etcd.EtcdGroup;
import dev.roster.benchmarks.measure.HttpCalls;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How long {@code roster config get} takes from start to exit, beside {@link MinimalGet} and {@code etcdctl get}. It is
 * the unpacked archive with a saved context, and a server with security on. The programs take turns.
 *
 * <p>Arguments: rounds (21), directory (a temporary one).
 */
public final class ConfigGet {
    private static final String CONTENT = "greeting: hello";
    private static final String ITEM = "/api/v1/namespaces/default/configs/orders";
    private static final String OURS = "roster config get";
    private static final String JAVA_HOME = System.getProperty("java.home");
    /** Those of bin/lib/client.sh that affect speed. */
    private static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "-XX:-UsePerfData");

    private final Path directory;
    private final Path classes;

    private ConfigGet(Path directory, Path classes) {
        this.directory = directory;
        this.classes = classes;
    }

    /** In milliseconds. */
    private record Times(double elapsed, double processor) {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        Path classes = Path.of(MinimalGet.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (WorkDirectory work = WorkDirectory.of(args, 1, "config-get");
                RosterProcess server = RosterProcess.builder().build();
                EtcdGroup etcd = EtcdGroup.start(work.path(), 1)) {
            new ConfigGet(work.path().toAbsolutePath(), classes).compare(server.start().awaitReady(), etcd,
                    args.length > 0 ? Integer.parseInt(args[0]) : 21);
        }
        System.exit(0);
    }

    private void compare(RosterProcess server, EtcdGroup etcd, int rounds) throws IOException, InterruptedException {
        Path download = download();
        run("", List.of("tar", "-xzf", download.toString(), "--strip-components=1"));
        String token = server.issueToken(Role.ADMIN);
        Files.writeString(directory.resolve("token"), token);
        try (HttpCalls http = new HttpCalls(server.address())) {
            http.send(http.request(ITEM, "PUT", "{\"format\": \"yaml\", \"content\": \"" + CONTENT + "\"}")
                    .header("Authorization", "Bearer " + token).header("If-None-Match", "*")).join();
        }
        run("", roster("off", "login", "--url=" + server.address(), "--token-file=token"));
        String endpoint = "--endpoints=127.0.0.1:" + etcd.clientPorts().getFirst();
        run("", List.of("etcdctl", endpoint, "put", "orders", CONTENT));

        String url = server.address().resolve(ITEM + "?secrets=cipher").toString();
        List<String> ours = roster(directory.toString(), "config", "get", "orders");
        Map<String, List<String>> programs = new LinkedHashMap<>();
        programs.put(OURS, ours);
        programs.put("the same without its class-data archive", roster("off", "config", "get", "orders"));
        programs.put("java.net.http", minimal(List.of(), "HttpClient", url, token));
        programs.put("java.net.http with the launcher's JVM flags", minimal(FLAGS, "HttpClient", url, token));
        programs.put("HttpURLConnection", minimal(List.of(), "HttpURLConnection", url, token));
        programs.put("etcdctl get", List.of("etcdctl", endpoint, "get", "orders"));

        run(CONTENT, minimal(FLAGS, "HttpURLConnection", url, token));
        Times first = run(CONTENT, ours);
        awaitArchive();
        Map<String, List<Times>> all = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (var program : programs.entrySet()) {
                all.computeIfAbsent(program.getKey(), _ -> new ArrayList<>()).add(run(CONTENT, program.getValue()));
            }
        }
        all.put("the first roster config get, once", List.of(first));
        print(all);
        System.out.printf(Locale.ROOT, "%nThe download has %.1f MB.%n", Files.size(download) / 1e6);
    }

    private static void print(Map<String, List<Times>> all) {
        Times ours = median(Objects.requireNonNull(all.get(OURS)));
        System.out.println("| Program | Elapsed | Ratio | CPU time | Ratio |");
        System.out.println("| --- | ---: | ---: | ---: | ---: |");
        all.forEach((name, runs) -> {
            Times times = median(runs);
            System.out.printf(Locale.ROOT, "| %s | %.0f ms | %.2f | %.0f ms | %.2f |%n", name, times.elapsed,
                    ours.elapsed / times.elapsed, times.processor, ours.processor / times.processor);
        });
    }

    private static Times median(List<Times> runs) {
        return new Times(runs.stream().mapToDouble(Times::elapsed).sorted().toArray()[runs.size() / 2],
                runs.stream().mapToDouble(Times::processor).sorted().toArray()[runs.size() / 2]);
    }

    private Path download() throws IOException {
        try (Stream<Path> files = Files.list(classes.resolveSibling("../../registry-cli/target"))) {
            return files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified())).orElseThrow();
        }
    }

    private static List<String> roster(String cache, String... arguments) {
        return Stream.concat(Stream.of("env", "ROSTER_CLI_CACHE=" + cache, "bin/roster"), Stream.of(arguments))
                .toList();
    }

    private List<String> minimal(List<String> flags, String client, String url, String token) {
        List<String> command = new ArrayList<>(List.of(JAVA_HOME + "/bin/java"));
        command.addAll(flags);
        command.addAll(List.of("-cp", classes.toString(), MinimalGet.class.getName(), client, url, "Bearer " + token));
        return command;
    }

    private void awaitArchive() throws IOException, InterruptedException {
        for (int second = 0; second < 300; second++) {
            try (Stream<Path> folders = Files.list(directory.resolve("class-data"))) {
                if (folders.anyMatch(folder -> Files.exists(folder.resolve("classes.jsa")))) {
                    return;
                }
            }
            Thread.sleep(1000);
        }
        throw new IllegalStateException("the launcher has made no class-data archive");
    }

    private Times run(String expected, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "time \"$@\"", "-").directory(directory.toFile());
        builder.command().addAll(command);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(
                Map.of("JAVA_HOME", JAVA_HOME, "ROSTER_CLI_HOME", directory.toString(), "TIMEFORMAT", "\n%R %U %S"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0 || !output.contains(expected)) {
            throw new IllegalStateException(command + " has failed: " + output);
        }
        double[] millis = Stream.of(output.lines().toList().getLast().split(" ", -1))
                .mapToDouble(seconds -> Double.parseDouble(seconds) * 1000).toArray();
        return new Times(millis[0], millis[1] + millis[2]);
    }
}
