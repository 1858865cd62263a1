package dev.roster.spring.config.live;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Holds changes back until the application has accepted the whole refresh that they belong to. */
public final class PendingChanges {

    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

    /** A change that has been validated, so that neither method fails. */
    public interface Change {
        void commit();

        default void discard() {}
    }

    public void add(Change change) {
        changes.add(change);
    }

    public void commit() {
        for (Change change = changes.poll(); change != null; change = changes.poll()) {
            change.commit();
        }
    }

    public void discard() {
        for (Change change = changes.poll(); change != null; change = changes.poll()) {
            change.discard();
        }
    }
}
