package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.cli.RosterCli;
import dev.roster.cli.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the command line in this process. Its clock jumps when it sleeps, and it starts no browser. */
final class LoginShell implements Terminal.Time {
    /** What the user does while a command waits, one step for each pause. */
    final Queue<Runnable> meanwhile = new ConcurrentLinkedQueue<>();
    final List<Long> pauses = new ArrayList<>();
    private final Path home;
    private Duration ahead = Duration.ZERO;
    private volatile ByteArrayOutputStream latest = new ByteArrayOutputStream();

    LoginShell(Path home) {
        this.home = home;
    }

    @Override
    public synchronized Instant now() {
        return Instant.now().plus(ahead);
    }

    @Override
    public void sleep(Duration duration) {
        // A browser's redirect arrives on another thread, so its short polls do not count.
        advance(duration.toSeconds());
        if (duration.toSeconds() > 0) {
            pauses.add(duration.toSeconds());
        }
        Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
    }

    synchronized void advance(long seconds) {
        ahead = ahead.plusSeconds(seconds);
    }

    /** Asserts the exit code, and returns both streams. */
    String run(int code, String line, String... more) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        latest = printed;
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int ended = RosterCli.runner(new Terminal(InputStream.nullInputStream(), out, out,
                Map.of("ROSTER_CLI_HOME", home.toString(), "BROWSER", home.resolve("no-browser").toString()), false,
                this))
                .run(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
        String text = printed.toString(StandardCharsets.UTF_8);
        assertThat(ended).as("%s%n%s", line, text).isEqualTo(code);
        return text;
    }

    CompletableFuture<String> start(int code, String line) {
        return CompletableFuture.supplyAsync(() -> run(code, line), task -> Thread.ofPlatform().daemon().start(task));
    }

    /** Returns what the latest command has printed so far. */
    String printed() {
        return latest.toString(StandardCharsets.UTF_8);
    }

    Path file() {
        return home.resolve("contexts.json");
    }

    static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
