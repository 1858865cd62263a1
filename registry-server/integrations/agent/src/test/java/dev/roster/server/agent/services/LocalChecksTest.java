package dev.roster.server.agent.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalChecksTest {
    private static LocalCheck.Command check(int seconds, String... command) {
        return new LocalCheck.Command(new CheckId("c"), List.of(command),
                new Schedule(Duration.ofSeconds(seconds), Duration.ofSeconds(seconds), 1, 2));
    }

    private static Result run(int seconds, String... command) throws InterruptedException {
        return CommandRun.run(check(seconds, command), Thread.ofVirtual().factory());
    }

    @Test
    void goesByTheExitCodeAndKeepsTheBeginningOfTheOutput() throws InterruptedException {
        assertThat(run(30, "cat")).as("nothing to read").isEqualTo(new Result(CheckStatus.PASSING, "exit code 0"));
        assertThat(run(30, "sh", "-c", "echo nearly; echo full >&2; exit 1"))
                .isEqualTo(new Result(CheckStatus.WARNING, "nearly full"));
        Result talkative = run(30, "sh", "-c", "yes | head -c 1000000; exit 2");
        assertThat(talkative.status()).isEqualTo(CheckStatus.CRITICAL);
        assertThat(talkative.output()).startsWith("y y").hasSizeLessThanOrEqualTo(512);
        assertThat(run(30, "/no/such/program").output()).contains("Cannot run program");
    }

    @Test
    void endsACommandThatHangsWithItsChildren(@TempDir Path directory) throws Exception {
        Path pid = directory.resolve("pid");

        Result result = run(1, "sh", "-c", "sleep 60 & echo $! > \"$0\"; wait", pid.toString());

        assertThat(result).isEqualTo(Result.critical("the command has not ended within PT1S"));
        long child = Long.parseLong(Files.readString(pid).strip());
        // A process that nobody has reaped yet has no command any more.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> ProcessHandle.of(child).flatMap(handle -> handle.info().command()).isEmpty());
    }

    @Test
    void takesTwoFailuresInARowForCritical() {
        AtomicInteger made = new AtomicInteger();
        List<String> changes = new CopyOnWriteArrayList<>();

        RunningCheck running = new RunningCheck(check(1, "unused"),
                _ -> new Result(made.get() == 0 ? CheckStatus.PASSING : CheckStatus.CRITICAL,
                        "run " + made.incrementAndGet()),
                result -> changes.add(result.output()), Thread.ofVirtual().factory());

        await().atMost(Duration.ofSeconds(30)).until(() -> changes.size() == 2);
        running.stop();
        assertThat(changes).containsExactly("run 1", "run 3");
    }
}
