package dev.roster.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.cli.command.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The running program, which has the standard streams of this process. */
record ChildProcess(Process process, Terminal terminal) {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final Duration POLL = Duration.ofMillis(100);

    static Process start(List<String> command, Map<String, String> values) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command)).inheritIO();
        // Variables that are left untouched keep their bytes, whatever the locale.
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.toUpperCase(Locale.ROOT).startsWith(VariableSelection.OWN_PREFIX));
        // Under LANG=C Java writes '?' for all but ASCII. A shell then decodes such values, and becomes the program.
        boolean unicode = WINDOWS
                || (Charset.defaultCharset().equals(UTF_8) && "UTF-8".equals(System.getProperty("sun.jnu.encoding")));
        StringBuilder decoder = new StringBuilder();
        values.forEach((name, value) -> {
            if (unicode || value.chars().allMatch(one -> one < 0x80)) {
                environment.put(name, value);
            } else {
                environment.put(name, octal(value));
                // The dot protects trailing line breaks.
                decoder.append("NAME=$(printf %b. \"$NAME\"); NAME=${NAME%.}; ".replace("NAME", name));
            }
        });
        if (!decoder.isEmpty()) {
            builder.command().addAll(0, List.of("/bin/sh", "-c", decoder + "exec \"$@\"", "roster"));
        }
        return builder.start();
    }

    private static String octal(String value) {
        StringBuilder text = new StringBuilder();
        for (byte one : value.getBytes(UTF_8)) {
            text.append(one < 0 || one == '\\' ? "\\0" + Integer.toOctalString(one & 0xff) : Character.toString(one));
        }
        return text.toString();
    }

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
