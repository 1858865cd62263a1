package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.Thread.UncaughtExceptionHandler;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** What nobody can cause from outside; {@code JsonLogsIT} reads the logs of real servers. */
@ExtendWith(OutputCaptureExtension.class)
class JsonLogsTest {
    private final @Nullable UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();

    @AfterEach
    void restoreHandler() {
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    @Test
    void logsAnExceptionThatEndsAThread(CapturedOutput output) throws InterruptedException {
        prepare(Map.of("logging.structured.format.console", "ecs"));

        Thread.ofPlatform().name("unlucky").start(() -> {
            throw new IllegalStateException("not foreseen");
        }).join();

        assertThat(output.getOut()).contains("Thread unlucky has ended with an exception", "not foreseen");
        assertThat(output.getErr()).doesNotContain("not foreseen");
    }

    @Test
    void leavesThatToTheJvmWhenLogsAreText() {
        prepare(Map.of());

        assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(before);
    }

    private static void prepare(Map<String, Object> settings) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
            new JsonLogs()
                    .onApplicationEvent(new ApplicationPreparedEvent(new SpringApplication(), new String[0], context));
        }
    }
}
