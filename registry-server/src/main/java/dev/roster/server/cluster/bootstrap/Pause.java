package dev.roster.server.cluster.bootstrap;

import java.time.Duration;

/** An injectable sleep. */
@FunctionalInterface
public interface Pause {
    void sleep(Duration duration) throws InterruptedException;
}
