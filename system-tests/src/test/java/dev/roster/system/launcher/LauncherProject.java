package dev.roster.system.launcher;

import static org.awaitility.Awaitility.await;

import dev.roster.system.Scripts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A folder that looks to the launcher like a clone. {@code mvnw} in it adds a line to the file {@code builds} and makes an empty
 * jar; it waits while there is a file {@code slow}, and fails if there is a file {@code broken}. Its JDK's {@code java}
 * prints its arguments and directory and runs until it is stopped, or ends at once with the code in {@code exit-code}.
 */
final class LauncherProject implements AutoCloseable {

    private static final Path REAL = Path.of("..").toAbsolutePath().normalize();
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path folder;
    private final List<Process> started = new ArrayList<>();

    LauncherProject(Path folder) {
        this.folder = folder;
        copy("bin/roster");
        copy("pom.xml");
        copy(".mvn/maven.config");
        copy("docs/reference/commands.md");
        for (var part : List.of("common", "processes", "jdk", "build", "server", "cluster", "samples", "packages",
                "distribution", "client", "commands", "help")) {
            copy("bin/lib/" + part + ".sh");
        }
        for (var module : List.of("registry-api", "registry-client", "registry-cli", "admin-ui", "registry-server",
                "registry-server/foundation/store")) {
            write(module + "/src/main/java/Some.java", "class Some {}");
        }
        script("mvnw", """
                echo "$*" >>builds
                while [ -f slow ]; do sleep 0.1; done
                if [ -f broken ]; then
                  echo '[ERROR] broken on purpose'
                  exit 1
                fi
                mkdir -p registry-server/target
                : >registry-server/target/registry-server-%s-exec.jar
                """.formatted(System.getProperty("roster.version")));
        write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
        script("jdk/bin/javac", "");
        script("jdk/bin/java", """
                case " $* " in
                  *' assemble '*)
                    mkdir -p "$6"
                    cp "$4" "$6"
                    exit
                    ;;
                  *' optimize '* | ' -fullversion ') exit ;;
                  *' mcp ') exec cat ;;
                  *' join-token data/'*)
                    for file in "$@"; do :; done
                    mkdir -p "$(dirname "$file")"
                    echo "made $file" | tee -a tokens >"$file"
                    exit
                    ;;
                esac
                [ ! -f exit-code ] || exit "$(cat exit-code)"
                trap 'exit 143' TERM
                env | grep ^ROSTER_CLI_
                printf 'started with %s\\nin %s.\\n' "$*" "$(pwd -P)"
                while :; do sleep 0.1; done
                """);
    }

    private void copy(String file) {
        try {
            var target = folder.resolve(file);
            Files.createDirectories(target.getParent());
            Files.copy(REAL.resolve(file), target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String file, String content) {
        try {
            var target = folder.resolve(file);
            Files.createDirectories(target.getParent());
            Files.writeString(target, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void script(String file, String commands) {
        write(file, "#!/bin/sh\n" + commands);
        if (!folder.resolve(file).toFile().setExecutable(true)) {
            throw new IllegalStateException(file + " cannot be made executable");
        }
    }

    void delete(String file) {
        try {
            Files.delete(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String read(String file) {
        try {
            return Files.exists(folder.resolve(file)) ? Files.readString(folder.resolve(file)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int builds() {
        return (int) read("builds").lines().count();
    }

    /** Starts {@code bin/roster} with its output in a file of its own. */
    Running start(String... arguments) {
        return startIn(".", arguments);
    }

    /** Starts {@code bin/roster} from a folder of the clone. */
    Running startIn(String directory, String... arguments) {
        var command = new ArrayList<>(List.of(folder.resolve("bin/roster").toString()));
        command.addAll(List.of(arguments));
        return start(directory, command);
    }

    /** Starts a line of a shell in the clone. */
    Running shell(String line) {
        return start(".", List.of("/bin/sh", "-c", line));
    }

    private Running start(String directory, List<String> command) {
        var output = "output-" + started.size();
        var builder = new ProcessBuilder(command).directory(folder.resolve(directory).toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(output).toFile());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().remove("ROSTER_DATA");
        builder.environment().put("ROSTER_CLI_CACHE", "off");
        builder.environment().put("ROSTER_CLI_CONTEXT", "production");
        try {
            var process = Scripts.start(builder);
            started.add(process);
            return new Running(process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code bin/roster} to its end. */
    Running run(String... arguments) {
        var running = start(arguments);
        running.exitCode();
        return running;
    }

    @Override
    public void close() {
        run("stop");
        started.forEach(Process::destroyForcibly);
    }

    /** A call of the launcher. */
    final class Running {

        private final Process process;
        private final String file;

        private Running(Process process, String file) {
            this.process = process;
            this.file = file;
        }

        String output() {
            return read(file);
        }

        void awaitOutput(String text) {
            await(text).atMost(LIMIT).until(() -> output().contains(text));
        }

        /** Waits for the end. */
        int exitCode() {
            try {
                if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new AssertionError("still runs after " + LIMIT + ": " + output());
                }
                return process.exitValue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }

        /** Sends a signal, by its name without SIG. */
        void signal(String name) {
            try {
                Scripts.start(new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid()).inheritIO())
                        .waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** The processes below this one that still run. */
        List<ProcessHandle> below() {
            return process.descendants().filter(ProcessHandle::isAlive).toList();
        }
    }
}
