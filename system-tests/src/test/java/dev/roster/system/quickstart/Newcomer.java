package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Does what a page says: saves each file under the name in its first line, runs each command, and expects the text behind an arrow. Only
 * the ports differ from the page, since other tests run at the same time.
 */
final class Newcomer implements AutoCloseable {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```");
    private static final Pattern COMMAND = Pattern.compile("(.+)\\n(?:# → (.+)\\n)?");
    private static final Pattern PORT = Pattern.compile("\\b(7400|8080|8081)\\b");
    /** Maven may have to fetch everything. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final Workspace workspace;
    private final Map<String, String> ports = new HashMap<>();
    private final List<Process> started = new ArrayList<>();

    Newcomer(Workspace workspace) {
        this.workspace = workspace;
    }

    void follow(String page) throws Exception {
        Matcher block = blocks(page);
        while (block.find()) {
            String text = block.group(2);
            if (block.group(1).equals("sh")) {
                for (Matcher command = COMMAND.matcher(text); command.find();) {
                    run(command.group(1), command.group(2) == null ? "" : command.group(2));
                }
            } else {
                save(text);
            }
        }
        assertThat(started).as("commands of " + page).isNotEmpty();
    }

    /** Saves the files of a page that are in one of these languages, and runs none of its commands. */
    void saveFiles(String page, String... languages) throws IOException {
        for (Matcher block = blocks(page); block.find();) {
            if (List.of(languages).contains(block.group(1))) {
                save(block.group(2));
            }
        }
    }

    private Matcher blocks(String page) throws IOException {
        return BLOCK.matcher(Files.readString(workspace.folder().resolve("roster").resolve(page)));
    }

    private void save(String text) throws IOException {
        Path file = workspace.folder().resolve(text.split("\\s+")[1]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, withFreePorts(text));
    }

    private void run(String documented, String expected) throws Exception {
        String command = withFreePorts(documented.replace("roster start", "roster start --server.port=7400")
                .replaceFirst("roster (app|config) .*", "$0 --url=http://127.0.0.1:7400"));
        Path output = Files.createTempFile(workspace.folder(), "output", ".log");
        Instant began = Instant.now();
        if (command.endsWith("# keeps running")) {
            Process process = start(command, output);
            await(command).atMost(PATIENCE)
                    .until(() -> !process.isAlive() || Files.readString(output).contains(expected));
            assertThat(Files.readString(output)).as(command).contains(expected);
        } else if (command.startsWith("curl")) {
            // A person takes longer to type it than a change takes to arrive.
            await(command).atMost(Duration.ofMinutes(1)).untilAsserted(() -> finish(command, output, expected));
        } else {
            finish(command, output, expected);
        }
        System.out.printf("%4d s  %s%n", Duration.between(began, Instant.now()).toSeconds(), documented);
    }

    private void finish(String command, Path output, String expected) throws Exception {
        Process process = start(command, output);
        boolean succeeded = process.waitFor(PATIENCE) && process.exitValue() == 0;
        assertThat(succeeded).as("%s%n%s", command, Files.readString(output)).isTrue();
        assertThat(Files.readString(output)).as(command).contains(expected);
    }

    private Process start(String command, Path output) throws IOException {
        Process process = workspace.shell(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        started.add(process);
        return process;
    }

    private String withFreePorts(String text) throws IOException {
        for (Matcher port = PORT.matcher(text); port.find();) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.putIfAbsent(port.group(), String.valueOf(socket.getLocalPort()));
            }
        }
        return PORT.matcher(text).replaceAll(port -> ports.get(port.group()));
    }

    @Override
    public void close() {
        for (Process process : started.reversed()) {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                Processes.kill(process);
            }
        }
    }
}
