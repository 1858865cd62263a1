package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.JavaCommand;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * An application from a folder of {@code system-tests/applications}, set up as {@code bin/roster app} prints it. Beyond
 * that it only gets a free port on the loopback address and a home directory of its own.
 */
public final class Application implements AutoCloseable {

    /** Only a test that fails waits so long. */
    static final Duration PATIENCE = Duration.ofSeconds(120);

    private final RosterProcess roster;
    private final String namespace;
    private final String name;
    private final Path directory;
    private final String classPath;
    private final int port = FreePorts.next();
    private final List<String> jvmOptions = new ArrayList<>();
    private @Nullable JavaProcess process;

    Application(RosterServerExtension roster, String namespace, String name, BootLine line, Path directory)
            throws IOException {
        this(roster, namespace, name, line, directory, line.jars());
    }

    Application(RosterServerExtension roster, String namespace, String name, BootLine line, Path directory,
            List<Path> jars) throws IOException {
        this(roster.process(), namespace, name, line, directory, jars);
    }

    /**
     * Compiles the application.
     *
     * @param name its name and folder; the main class is {@code name.Name}
     * @param directory an empty directory, which becomes its working directory and its home
     */
    public Application(RosterProcess roster, String namespace, String name, BootLine line, Path directory,
            List<Path> jars) throws IOException {
        this.roster = roster;
        this.namespace = namespace;
        this.name = name;
        this.directory = directory;
        Path classes = Files.createDirectories(directory.resolve("classes"));
        this.classPath = Stream.concat(Stream.of(classes), jars.stream()).map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        compile(line, classes);
        Files.write(classes.resolve("application.properties"),
                List.of("spring.application.name=" + name, "spring.config.import=optional:roster:",
                        "roster.client.addresses=" + roster.address(), "roster.client.namespace=" + namespace,
                        "roster.client.token-file=token", "server.address=127.0.0.1", "server.port=" + port));
    }

    private void compile(BootLine line, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("--release", "17", "-parameters", "-proc:none", "-cp", classPath, "-d", classes.toString()));
        Path folder = Path.of("applications", name);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = classes.resolve(folder.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, line.adapt(Files.readString(file)));
                if (copy.toString().endsWith(".java")) {
                    arguments.add(copy.toString());
                }
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    /** Writes a file on its class path, such as {@code application-prod.yaml}. */
    Application withResource(String file, String content) throws IOException {
        return withFile("classes/" + file, content);
    }

    /** Writes a file in its working directory. */
    public Application withFile(String file, String content) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
        return this;
    }

    /** Leaves only the address and port in its {@code application.properties}, for a test that writes its own files. */
    Application withoutSettings() throws IOException {
        return withResource("application.properties", "server.address=127.0.0.1\nserver.port=" + port);
    }

    /** Adds options such as {@code -javaagent} to its next starts. */
    Application withJvmOptions(String... options) {
        jvmOptions.addAll(List.of(options));
        return this;
    }

    /** Makes its token with the command behind {@code bin/roster app}. */
    Application issueToken(String... options) throws IOException, InterruptedException {
        Path password = Files.writeString(directory.resolve("password"), roster.adminPassword());
        Files.deleteIfExists(directory.resolve("token"));
        List<String> command = new ArrayList<>(JavaCommand.ofServer());
        command.addAll(List.of("app", name, "--namespace=" + namespace, "--url=" + roster.address(),
                "--password-file=" + password, "--file=" + directory.resolve("token")));
        command.addAll(List.of(options));
        Path log = directory.resolve("app-output");
        try (JavaProcess app = new JavaProcess(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start(), log)) {
            assertThat(app.awaitExit()).as(app::output).isZero();
        }
        return this;
    }

    /** Starts it, or kills it and starts it again, and waits until it has started. */
    public Application start(String... arguments) throws IOException {
        launch(arguments);
        await().atMost(PATIENCE).until(() -> output().contains("Started " + mainClass()) || !isAlive());
        assertThat(isAlive()).as(this::output).isTrue();
        return this;
    }

    /** As {@link #start}, without waiting. */
    JavaProcess launch(String... arguments) throws IOException {
        close();
        List<String> command = new ArrayList<>(jvmOptions);
        command.addAll(List.of("-Duser.home=" + directory, "-cp", classPath, name + "." + mainClass()));
        command.addAll(List.of(arguments));
        process = JavaProcess.start(Runtime.version().feature(), directory, command);
        return process;
    }

    private String mainClass() {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /** Returns the id that it has by default. */
    public String id() {
        return "127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    public long pid() {
        return Objects.requireNonNull(process).process().pid();
    }

    public boolean isAlive() {
        return process != null && process.process().isAlive();
    }

    public String output() {
        return process == null ? "" : process.output();
    }

    public String get(String path) throws IOException, InterruptedException {
        return send(request(path)).body();
    }

    /** Posts nothing, as to {@code /actuator/refresh}, and expects a success. */
    String post(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = send(
                request(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.noBody()));
        assertThat(response.statusCode()).as(() -> response.body() + "\n" + output()).isBetween(200, 299);
        return response.body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + id() + path)).timeout(PATIENCE);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Stops it gracefully. */
    public void stop() throws InterruptedException {
        if (process != null) {
            process.process().destroy();
            process.awaitExit();
        }
    }

    /** Kills it. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
