import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What bin\roster.cmd runs, with the clone's folder and the user's arguments. It also works on other systems, so it can be tested. */
record WindowsLauncher(Path root) {
    private static final String USAGE = """
            Usage: bin\\roster COMMAND

              start [--property=value ...]   builds the server if it has changed, and runs it until Ctrl+C
              %s

            'bin\\roster COMMAND --help' lists the options of the others. The data is in the clone's folder 'data', or in ROSTER_DATA.
            The remaining commands of bin/roster need a Unix shell, such as that of WSL.
            """;
    private static final List<String> SOURCES = List.of("pom.xml", "registry-api", "registry-client", "registry-cli", "admin-ui", "registry-server");

    /** The same defaults as in commands.sh. */
    private static final Set<String> WITH_DATA = Set.of("start", "restore", "force-new-cluster", "admin-password", "doctor");
    /** The same as in client.sh. */
    private static final Set<String> CLIENT = Set.of("config", "service", "flag", "key", "change", "rollout", "activity", "login",
            "logout", "context", "completion", "run", "mcp", "app", "access", "secrets", "apply", "export", "members", "cluster",
            "account", "ready", "take-over");

    public static void main(String[] arguments) throws IOException, InterruptedException {
        WindowsLauncher launcher = new WindowsLauncher(Path.of(arguments[0]).toAbsolutePath().normalize());
        System.exit(launcher.run(List.of(arguments).subList(1, arguments.length)));
    }

    private int run(List<String> arguments) throws IOException, InterruptedException {
        List<String> commands = Files.readAllLines(root.resolve("docs/reference/commands.md")).stream()
                .filter(line -> line.matches("## [a-z-]+")).map(line -> line.substring(3)).toList();
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        boolean start = name.equals("start");
        boolean help = arguments.contains("--help") || arguments.contains("-h");
        if (!commands.contains(name) && (help || name.isEmpty() || name.equals("help"))) {
            System.out.print(USAGE.formatted(String.join(", ", commands)));
            return name.isEmpty() ? 2 : 0;
        }
        List<String> options = new ArrayList<>(arguments.subList(start ? 1 : 0, arguments.size()));
        if (!start && !commands.contains(name)) {
            fail(2, "unknown command '" + name + "'; 'bin\\roster help' lists the commands");
        }
        for (String option : options) {
            if (start && !option.matches("--.+=.*")) {
                fail(2, "a property of the server looks like --name=value, not '" + option + "'");
            }
        }

        Path data = root.resolve(System.getenv().getOrDefault("ROSTER_DATA", "data"));
        List<String> own = options.contains("--") ? options.subList(0, options.indexOf("--")) : options;
        if (WITH_DATA.contains(name) && lacks(own, "--roster.data-dir")) {
            own.add("--roster.data-dir=" + data);
        } else if (name.equals("render") && lacks(own, "--password-file", "--token-file")) {
            own.add("--password-file=" + data.resolve("admin-password"));
        }
        Path jar = build();
        List<String> command = new ArrayList<>(CLIENT.contains(name)
                ? List.of(java(), "-XX:TieredStopAtLevel=1", "-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr",
                        "-cp", jar.toString(), "dev.roster.cli.RosterCli")
                : List.of(java(), "@" + jar.resolveSibling("jvm.options"), "-XX:Flags=" + jar.resolveSibling("jvm.flags"),
                        "-jar", jar.toString()));
        command.addAll(options);
        ProcessBuilder program = new ProcessBuilder(command).inheritIO();
        if (!start) {
            program.environment().put("ROSTER_CLI_ADMIN_PASSWORD_FILE", data.resolve("admin-password").toString());
        }
        // The server reads its settings in the clone. Files that a command names are relative to the caller's folder.
        return await(program.directory(start || name.equals("doctor") ? root.toFile() : null));
    }

    private static boolean lacks(List<String> options, String... names) {
        return options.stream().noneMatch(option -> Stream.of(names).anyMatch(option::startsWith));
    }

    /** Returns the jar of the distribution, which is assembled first if a source is newer. */
    private Path build() throws IOException, InterruptedException {
        String version = Files.readAllLines(root.resolve(".mvn/maven.config")).stream().filter(line -> line.startsWith("-Drevision="))
                .findFirst().orElseThrow().split("=")[1];
        Path home = root.resolve(".roster/server");
        Path jar = home.resolve("registry-server-" + version + "-exec.jar");
        Path stamp = home.resolve("assembled");
        if (Files.exists(jar) && Files.exists(stamp) && SOURCES.stream()
                .noneMatch(source -> hasChanged(root.resolve(source).toFile(), stamp.toFile().lastModified(), false))) {
            return jar;
        }
        FileTime began = FileTime.from(Instant.now());
        System.err.println("roster: building the server (the first time Maven also fetches libraries: some minutes)");
        List<String> maven = new ArrayList<>(File.separatorChar == '\\' ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("./mvnw"));
        maven.addAll(List.of("-B", "-q", "-ntp", "-Dquick", "-pl", "registry-server", "-am", "package"));
        runTool(maven);
        delete(home);
        runTool(List.of(java(), "-jar", "registry-server/target/" + jar.getFileName(), "assemble", home.toString()));
        Files.setLastModifiedTime(Files.createFile(stamp), began);
        return jar;
    }

    /** A removed file shows in its folder's time. */
    private static boolean hasChanged(File file, long since, boolean inMain) {
        boolean main = inMain || file.toPath().endsWith("src/main");
        if ((main || file.getName().equals("pom.xml")) && file.lastModified() > since) {
            return true;
        }
        File[] children = !main && Set.of("target", "test", "node_modules").contains(file.getName()) ? null : file.listFiles();
        return children != null && Stream.of(children).anyMatch(child -> hasChanged(child, since, main));
    }

    private static void delete(Path home) throws IOException {
        if (!Files.exists(home)) {
            return;
        }
        // Windows refuses to rename a folder whose files are open, so a running server loses none of them.
        Path old = home.resolveSibling("server-" + System.nanoTime());
        if (!home.toFile().renameTo(old.toFile())) {
            fail(1, "the sources have changed, but " + home + " is in use: stop the server first");
        }
        try (Stream<Path> files = Files.walk(old)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void runTool(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder tool = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        tool.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // These are meant for the server.
        tool.environment().remove("JDK_JAVA_OPTIONS");
        tool.environment().remove("JAVA_TOOL_OPTIONS");
        int code = await(tool);
        if (code != 0) {
            fail(1, "'" + String.join(" ", command) + "' has failed with exit code " + code);
        }
    }

    /** Ctrl+C reaches every process of the console. The prompt returns only when the child has shut down. */
    private static int await(ProcessBuilder builder) throws IOException, InterruptedException {
        Process child = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> child.onExit().join()));
        // A build tool has pipes, which keeps it away from the command's input and output.
        child.getOutputStream().close();
        child.getInputStream().transferTo(System.err);
        return child.waitFor();
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static void fail(int code, String problem) {
        System.err.println("roster: " + problem);
        System.exit(code);
    }
}
