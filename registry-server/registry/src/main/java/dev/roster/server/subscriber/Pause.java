package dev.roster.server.subscriber;

import java.time.Duration;

/** Sleeps between polls; tests inject one that returns at once. */
@FunctionalInterface
public interface Pause {

    void pause(Duration time) throws InterruptedException;
}
