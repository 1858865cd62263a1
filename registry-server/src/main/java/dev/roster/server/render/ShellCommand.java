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
 * A command of a definition, run by {@code /bin/sh}. Nothing is ever put into its text: it learns of the file by a variable.
 *
 * @param folder where it runs
 * @param timeout after which it is killed, with all that it has started
 */
record ShellCommand(String script, Path folder, Duration timeout) {

    /** Of what it says, so much is kept: the complaint of a check is at the beginning. */
    private static final int MAX_OUTPUT_BYTES = 4096;

    /** A daemon that it has started may keep its output open for ever. */
    private static final Duration LAST_WORDS = Duration.ofMillis(500);

    /**
     * Runs it to its end.
     *
     * @param role what it is called in messages
     * @param outcome of the failure, if it does not end with 0 in time
     */
    void run(Path file, String role, Outcome outcome) throws RenderFailure, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script).directory(folder.toFile())
                .redirectErrorStream(true).redirectInput(Path.of("/dev/null").toFile());
        // The settings of this process, among which its credentials may be.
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
            // What it has said so far is kept.
        }
    }
}
