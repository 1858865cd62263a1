package dev.roster.cli.command;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The streams, variables and clock of a command. Text that is printed has its control characters escaped, since most of
 * it comes from a server, and so from other people.
 */
public final class Terminal {
    /** Control characters but tabs and line ends, and those that change the direction of text. */
    private static final Pattern UNSAFE = Pattern
            .compile("[\\p{Cc}&&[^\\t\\r\\n]]|\\r(?!\\n)|[\\u202A-\\u202E\\u2066-\\u2069]");

    private final InputStream in;
    private final PrintStream raw;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> variables;
    private final boolean interactive;
    private final Time time;

    /** The clock of commands that wait. */
    public interface Time {
        Time SYSTEM = new Time() {};

        default Instant now() {
            return Instant.now();
        }

        default void sleep(Duration duration) throws InterruptedException {
            Thread.sleep(duration.toMillis());
        }
    }

    /** @param interactive whether {@code out} is a screen, and not a file or pipe */
    public Terminal(InputStream in, PrintStream out, PrintStream err, Map<String, String> variables,
            boolean interactive, Time time) {
        this.in = in;
        this.raw = out;
        this.out = escaping(out, interactive);
        this.err = escaping(err, interactive);
        this.variables = Map.copyOf(variables);
        this.interactive = interactive;
        this.time = time;
    }

    /** Returns that of this process. */
    public static Terminal system() {
        return new Terminal(System.in, System.out, System.err, System.getenv(), isScreen(), Time.SYSTEM);
    }

    /** Returns one without input and variables, and so without contexts. */
    public static Terminal of(PrintStream out, PrintStream err) {
        return new Terminal(InputStream.nullInputStream(), out, err, Map.of(), false, Time.SYSTEM);
    }

    /** Java has a console only if the input is one too, so the launcher and the kernel are asked first. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isScreen() {
        String told = System.getProperty("roster.terminal");
        if (told != null) {
            return Boolean.parseBoolean(told);
        }
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().matches("/dev/(pts|tty|console).*");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }

    private static PrintStream escaping(PrintStream target, boolean screen) {
        // A PrintStream writes whole characters.
        return new PrintStream(new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                String text = escape(new String(bytes, offset, length, StandardCharsets.UTF_8));
                if (screen) {
                    target.print(text);
                } else {
                    target.writeBytes(text.getBytes(StandardCharsets.UTF_8));
                }
            }
        }, true, StandardCharsets.UTF_8);
    }

    /** Uses the escapes of JSON, which therefore stays valid. */
    private static String escape(String text) {
        return UNSAFE.matcher(text).replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    public InputStream in() {
        return in;
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    public Time time() {
        return time;
    }

    public Map<String, String> variables() {
        return variables;
    }

    /** Returns an environment variable, unless it is empty. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }

    /** Writes a document or value: byte for byte into a file or pipe, and as escaped text to a screen. */
    public void write(byte[] content) {
        if (interactive) {
            String text = new String(content, StandardCharsets.UTF_8);
            out.print(text.endsWith("\n") ? text : text + "\n");
        } else {
            raw.writeBytes(content);
            raw.flush();
        }
    }

    /** Prints a line of a unified diff, in color on a screen. */
    public void printDiff(String line) {
        boolean color = interactive && variable("NO_COLOR").isEmpty() && !"dumb".equals(variables.get("TERM"));
        if (color && (line.startsWith("+") || line.startsWith("-"))) {
            raw.println((line.startsWith("+") ? "\033[32m" : "\033[31m") + escape(line) + "\033[0m");
        } else {
            out.println(line);
        }
    }

    /** Returns whether output was lost, as in a closed pipe or on a full disk. */
    public boolean hasFailed() {
        return raw.checkError();
    }
}
