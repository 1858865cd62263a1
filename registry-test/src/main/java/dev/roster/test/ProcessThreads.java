package dev.roster.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The state of another process's threads, as Linux shows it in {@code /proc}. */
final class ProcessThreads {
    /** A thread in uninterruptible sleep is left out: it may never wake, and stops as soon as it does. */
    private static final Pattern RUNNING_OR_SLEEPING = Pattern.compile("^State:\\s+[RS]", Pattern.MULTILINE);

    private ProcessThreads() {}

    /** Returns whether a thread is running or can be woken; false if the process has exited or there is no /proc. */
    static boolean anyCanRun(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.anyMatch(ProcessThreads::canRun);
        } catch (IOException | UncheckedIOException absent) {
            return false;
        }
    }

    private static boolean canRun(Path thread) {
        try {
            // The kernel may cut a thread's name in the middle of a character.
            return RUNNING_OR_SLEEPING.matcher(Files.readString(thread.resolve("status"), StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException ended) {
            return false;
        }
    }
}
