package dev.roster.spring.client;

import dev.roster.client.RosterException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Recognizes tests, many of which have no server. For the starter's own use. */
public final class SpringTests {

    private SpringTests() {}

    /** Returns whether Spring's test framework is loading an application context on this thread. */
    public static boolean isStartingContext() {
        return StackWalker.getInstance().walk(frames -> frames
                .anyMatch(frame -> frame.getClassName().startsWith("org.springframework.test.context.cache.")));
    }

    /**
     * Returns the level of registration log messages that are irrelevant in a test. Call it while the context starts.
     */
    public static Level routineLevel() {
        return isStartingContext() ? Level.DEBUG : Level.INFO;
    }

    /** Returns a listener that logs one line for all failures to reach a server. */
    static Consumer<RosterException> oneLine() {
        AtomicBoolean logged = new AtomicBoolean();
        return failure -> {
            if (!logged.getAndSet(true)) {
                LoggerFactory.getLogger(SpringTests.class)
                        .info("This test runs without Roster, on its own configuration"
                                + " and any last good copy ({}). Set roster.client.enabled=false if that is intended",
                                failure.getMessage());
            }
        };
    }
}
