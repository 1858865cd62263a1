package dev.roster.server.platform;

import java.time.Duration;

/** An injectable {@link Thread#sleep(Duration)}. */
@FunctionalInterface
public interface Pause {

    void sleep(Duration time) throws InterruptedException;
}
