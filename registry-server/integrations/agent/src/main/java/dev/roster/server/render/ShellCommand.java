package dev.roster.server.render;

import dev.roster.server.render.FileReport.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A command of a definition, run by {@code /bin/sh}. Nothing is interpolated into it; it gets the file's path in an
 * environment variable.
 *
 * @param folder where it runs
 * @param timeout after which it is killed with all its descendants
 */
record ShellCommand(String script, Path folder, Duration timeout) {

    /** How much output is kept; a check's error message comes first. */
    private static final int MAX_OUTPUT_BYTES = 4096;

    /** How long to wait for output after the exit; a daemon that it started may keep the pipe open. */
    private static final Duration LAST_WORDS = Duration.ofMillis(500);

    /**
     * Runs the command and waits for it.
     *
     * @param role what it is called in messages
     * @param outcome the outcome to report unless it exits with 0 in time
     */
    void run(Path file, String role, Outcome outcome) throws RenderFailure, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script).directory(folder.toFile())
                .redirectErrorStream(true).redirectInput(Path.of("/dev/null").toFile());
        // These are this process's settings, which may include credentials.
        builder.environment().keySet().removeIf(name -> name.startsWith("ROSTER_"));
        builder.environment().put("FILE", file.toString());
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new RenderFailure(outcome, "the " + role + " could not be started: " + e.getMessage());
        }
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Thread reader = Thread.ofPlatform().daemon().name("roster-render-output")
                .start(() -> copy(process.getInputStream(), said));
        boolean ended = false;
        try {
            ended = process.waitFor(timeout);
        } finally {
            if (!ended) {
                List<ProcessHandle> started = process.descendants().toList();
                process.toHandle().destroyForcibly();
                started.forEach(ProcessHandle::destroyForcibly);
            }
        }
        if (!ended || process.exitValue() != 0) {
            reader.join(LAST_WORDS);
            throw new RenderFailure(outcome,
                    "the " + role + (ended
                            ? " ended with " + process.exitValue()
                            : " was killed after its timeout of " + timeout.toMillis() + "ms"),
                    said.toString(StandardCharsets.UTF_8).strip());
        }
    }

    private static void copy(InputStream output, ByteArrayOutputStream said) {
        try (output) {
            byte[] buffer = new byte[MAX_OUTPUT_BYTES];
            for (int length = output.read(buffer); length >= 0; length = output.read(buffer)) {
                said.write(buffer, 0, Math.min(length, MAX_OUTPUT_BYTES - said.size()));
            }
        } catch (IOException _) {
            // The output so far is kept.
        }
    }
}
