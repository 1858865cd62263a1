package dev.roster.server.agent.services;

import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.CheckStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** Runs a command check. As with Nagios plugins, exit code 0 passes, 1 is a warning, and all others are critical. */
final class CommandRun {
    /** What the servers keep of an output. */
    private static final int MAX_OUTPUT_BYTES = 512;

    /** How long to wait for output after the command exits; a leftover child may keep the pipe open. */
    private static final Duration LAST_WORDS = Duration.ofMillis(500);

    private CommandRun() {}

    static Result run(LocalCheck.Command check, ThreadFactory threads) throws InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(check.command()).redirectErrorStream(true).start();
        } catch (IOException e) {
            return Result.critical(String.valueOf(e.getMessage()));
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Thread reader = threads.newThread(() -> read(process, output));
        reader.start();
        try {
            Duration timeout = check.schedule().timeout();
            if (!process.waitFor(timeout)) {
                return Result.critical("the command has not ended within " + timeout);
            }
            var _ = reader.join(LAST_WORDS);
            int code = process.exitValue();
            String said = output.toString(StandardCharsets.UTF_8).replaceAll("[\\p{Cc}\\s]+", " ").strip();
            return new Result(code == 0 ? CheckStatus.PASSING : code == 1 ? CheckStatus.WARNING : CheckStatus.CRITICAL,
                    said.isEmpty() ? "exit code " + code : said);
        } finally {
            List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void read(Process process, ByteArrayOutputStream output) {
        try (InputStream in = process.getInputStream()) {
            process.getOutputStream().close();
            for (int next = in.read(); next >= 0 && output.size() < MAX_OUTPUT_BYTES; next = in.read()) {
                output.write(next);
            }
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The command was killed; its exit code is reported instead.
        }
    }
}
