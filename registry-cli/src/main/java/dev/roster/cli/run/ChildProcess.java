package dev.roster.cli.run;

import dev.roster.cli.command.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The running program, which has the standard streams of this process. */
record ChildProcess(Process process, Terminal terminal) {
    static final boolean WINDOWS = File.separatorChar == '\\';
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * Forwards signals until the program ends, and returns its exit code. The first request to stop is held back until
     * the instance is deregistered; a second one replaces it and does not wait.
     */
    int supervise(Signals signals, @Nullable ProgramInstance instance) throws InterruptedException {
        Thread leaving = null;
        String held = null;
        while (process.isAlive()) {
            String signal = signals.next(POLL).orElse(null);
            boolean stop = "TERM".equals(signal) || "INT".equals(signal);
            if (instance != null && leaving == null && stop) {
                leaving = new Thread(instance::leave, "roster-drain");
                leaving.start();
                held = signal;
            } else if (signal != null) {
                forward(signal);
                held = stop ? null : held;
            } else if (leaving != null && held != null && !leaving.isAlive()) {
                forward(held);
                held = null;
            } else if (instance != null && leaving == null) {
                instance.markUpIfListening();
            }
        }
        return process.waitFor();
    }

    private void forward(String signal) throws InterruptedException {
        if (signal.equals("TERM")) {
            process.destroy();
        } else if (!(signal.equals("INT") && getsCtrlC()) && process.isAlive()) {
            try {
                new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + process.pid()).start().waitFor();
            } catch (IOException e) {
                terminal.err().println("roster: SIG" + signal + " was not forwarded: " + e.getMessage() + ".");
            }
        }
    }

    /** A terminal signals its whole foreground process group, and many programs take a second SIGINT for "abort". */
    @SuppressWarnings("SystemConsoleNull")
    private boolean getsCtrlC() {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            // State, parent, process group, session, terminal, foreground process group.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[2].equals(fields[5]);
        } catch (IOException e) {
            return WINDOWS || System.console() != null;
        }
    }
}
