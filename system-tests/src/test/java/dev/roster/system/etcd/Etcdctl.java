package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One run of {@code etcdctl}. */
final class Etcdctl implements AutoCloseable {

    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final String line;
    private final Process process;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CompletableFuture<?> ended;

    /**
     * What a run has left.
     *
     * @param err without the log of the client library, which has times and random names
     */
    record Printed(int exit, String out, String err) {

        /** Returns the first group of the first match in the standard output. */
        String find(String regex) {
            return Pattern.compile(regex).matcher(out).results().findFirst()
                    .orElseThrow(() -> new AssertionError("no " + regex + " in:\n" + this)).group(1);
        }

        @Override
        public String toString() {
            return out + err + (exit == 0 ? "" : "exit " + exit + "\n");
        }
    }

    private Etcdctl(String line, Process process) {
        this.line = line;
        this.process = process;
        ended = CompletableFuture.allOf(copy(process.getInputStream(), out), copy(process.getErrorStream(), err),
                process.onExit());
    }

    /**
     * Starts it against one server.
     *
     * @param api 2 or 3
     * @param line the arguments, parted by spaces; one that is empty or has spaces stands in single quotes
     */
    static Etcdctl start(Side side, int api, String line) {
        List<String> command = new ArrayList<>(
                List.of(Tools.require("etcdctl").toString(), "--endpoints=" + side.endpoint()));
        for (String timeout : api == 2
                ? List.of("timeout", "total-timeout")
                : List.of("dial-timeout", "command-timeout")) {
            command.add("--" + timeout + "=" + Side.PATIENCE.toSeconds() + "s");
        }
        WORD.matcher(line).results().forEach(word -> command.add(word.group(word.group(1) == null ? 2 : 1)));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        builder.environment().put("ETCDCTL_API", Integer.toString(api));
        try {
            return new Etcdctl(side.name() + ": etcdctl " + line, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes to its standard input. */
    Etcdctl type(String text) {
        try {
            process.getOutputStream().write(text.getBytes(UTF_8));
            process.getOutputStream().flush();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(line + " has printed:\n" + printed(0), e);
        }
    }

    /** Waits until it has printed a text. */
    Etcdctl awaitOutput(String text) {
        await(line).atMost(Side.PATIENCE).pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(soFar()).contains(text));
        return this;
    }

    /** Returns what it has printed until now. */
    String soFar() {
        return printed(0).toString();
    }

    /** Ends its input and waits for its end. */
    Printed finish() {
        return finish(Side.PATIENCE.multipliedBy(2));
    }

    Printed finish(Duration patience) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return awaitEnd(patience);
    }

    /** Asks it to end (SIGTERM), upon which it gives up what it holds, and waits for its end. */
    Printed stop() {
        // Process.destroy would close the pipes, too.
        process.toHandle().destroy();
        return awaitEnd(Side.PATIENCE);
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }

    private Printed awaitEnd(Duration patience) {
        try {
            ended.orTimeout(patience.toSeconds(), TimeUnit.SECONDS).join();
            return printed(process.exitValue());
        } catch (CompletionException e) {
            close();
            throw new AssertionError(line + " does not end, and has printed:\n" + soFar(), e);
        }
    }

    private Printed printed(int exit) {
        return new Printed(exit, out.toString(UTF_8), err.toString(UTF_8).lines()
                .filter(text -> !text.startsWith("{\"level\":")).map(text -> text + "\n")
                .collect(Collectors.joining()));
    }

    private static CompletableFuture<?> copy(InputStream from, ByteArrayOutputStream to) {
        return CompletableFuture.runAsync(() -> {
            try (from) {
                from.transferTo(to);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, Thread.ofPlatform().daemon()::start);
    }
}
