package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the {@code sh} blocks of a page in one shell, with the variables of {@code docs/guides/README.md} and the real
 * launcher. Only the server's port differs from the page.
 *
 * <ul>
 * <li>Every command must succeed, and every response to curl must have a status below 400.
 * <li>{@code # → text} expects that text in the output of the last {@code curl} or {@code bin/roster}.
 * <li>Any other block that begins with a comment of only a file name is saved as that file.
 * <li>A block directly below {@code <!-- not run: reason -->} is skipped.
 * </ul>
 */
record GuideShell(Path launcherHome, Path folder, RosterProcess server) {
    private static final Path PROJECT = Path.of("..");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^(<!-- not run: [^\\n]+-->\\n+)?```(\\w*)\\n(.*?)^```");
    private static final Pattern FILE_NAME = Pattern.compile("# (\\w[\\w/.-]*\\.\\w+)\\n");
    private static final String ARROW = "# → ";
    private static final String NEXT_COMMAND = "=== command";
    private static final String EXPECTED = "=== expected: ";
    private static final String PRELUDE = """
            set -eu -o pipefail
            ROSTER=$SERVER/api/v1
            AUTH="admin:$(cat data/admin-password)"
            JSON='Content-Type: application/json'
            curl() {
              case $1 in -f*) ;; *) set -- --fail-with-body "$@" ;; esac # curl rejects the two together.
              command curl --silent --show-error --noproxy '*' "$@"
            }
            export ROSTER_CLI_URL=$SERVER ROSTER_CLI_HOME=$PWD/contexts ROSTER_CLI_CACHE=off
            bin/roster() {
              case $1 in doctor | ready | render) set -- "$@" "--url=$SERVER" ;; esac
              sh "$LAUNCHER" "$@"
            }
            """;

    /** Creates a clone with the launcher and the jar under test, which the launcher takes for freshly built. */
    static void installLauncher(Path home) throws IOException {
        for (String directory : List.of("bin/lib", ".mvn", ".roster", "docs/reference", "registry-api",
                "registry-client", "registry-cli", "admin-ui", "registry-server/target")) {
            Files.createDirectories(home.resolve(directory));
        }
        for (String file : List.of("bin/roster", "pom.xml", ".mvn/maven.config", "docs/reference/commands.md")) {
            Files.copy(PROJECT.resolve(file), home.resolve(file));
        }
        for (Path file : Workspace.list(PROJECT.resolve("bin/lib"))) {
            Files.copy(file, home.resolve(PROJECT.relativize(file)));
        }
        Path jar = Path.of(ServerCommand.jar());
        Files.copy(jar, home.resolve("registry-server/target").resolve(jar.getFileName()));
        Files.createFile(home.resolve(".roster/built-server"));
    }

    static boolean hasCommands(String page) {
        return BLOCK.matcher(page).results().anyMatch(block -> block.group(1) == null && block.group(2).equals("sh"));
    }

    void follow(String page) throws IOException, InterruptedException {
        StringBuilder output = new StringBuilder();
        for (String line : run(script(page)).lines().toList()) {
            if (line.equals(NEXT_COMMAND)) {
                output.setLength(0);
            } else if (line.startsWith(EXPECTED)) {
                assertThat(output).contains(line.substring(EXPECTED.length()));
            } else {
                output.append(line).append('\n');
            }
        }
    }

    private String script(String page) {
        StringBuilder script = new StringBuilder(PRELUDE);
        BLOCK.matcher(page).results().filter(block -> block.group(1) == null).forEach(block -> {
            String text = block.group(3).replaceAll("(127\\.0\\.0\\.1|localhost):7400",
                    server.address().getAuthority());
            Matcher file = FILE_NAME.matcher(text);
            if (block.group(2).equals("sh")) {
                text.lines().forEach(line -> script.append(withMarker(line)).append('\n'));
            } else if (file.lookingAt()) {
                script.append(
                        "mkdir -p $(dirname %1$s); printf %%s %2$s >%1$s%n".formatted(file.group(1), quote(text)));
            }
        });
        return script.toString();
    }

    /** Has the transcript show where a command's output begins, and what is expected of it. */
    private static String withMarker(String line) {
        if (line.startsWith(ARROW)) {
            return "echo; echo " + quote(EXPECTED + line.substring(ARROW.length()));
        }
        return line.matches("(curl|bin/roster) .*") ? "echo; echo " + NEXT_COMMAND + "; " + line : line;
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private String run(String script) throws IOException, InterruptedException {
        Path transcript = folder.resolve("transcript.log");
        ProcessBuilder shell = new ProcessBuilder("bash",
                Files.writeString(folder.resolve("page.sh"), script).toString())
                .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(transcript.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("ROSTER_"));
        shell.environment().putAll(Map.of("SERVER", "http://" + server.address().getAuthority(),
                "LAUNCHER", launcherHome.resolve("bin/roster").toString(),
                "ROSTER_DATA", server.dataDirectory().toString(),
                "JAVA_HOME", System.getProperty("java.home"),
                "JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        Process process = shell.start();
        try {
            process.getOutputStream().close();
            boolean succeeded = process.waitFor(Duration.ofMinutes(10)) && process.exitValue() == 0;
            String output = Files.readString(transcript);
            assertThat(succeeded).as("all commands succeed:%n%s", output).isTrue();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
