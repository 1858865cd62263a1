package dev.roster.server.kv;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import java.util.Optional;
import java.util.function.Function;

/** Watches an election: the current leader first, then each new value and leader. Used like a {@link KeyWatch}. */
public final class LeaderWatch implements AutoCloseable {

    private final KeyWatch watch;
    private final Function<Revision, Optional<KeyValue>> leaderAt;
    private Optional<KeyValue> leader = Optional.empty();
    private boolean begun;

    LeaderWatch(KeyWatch watch, Function<Revision, Optional<KeyValue>> leaderAt) {
        this.watch = watch;
        this.leaderAt = leaderAt;
    }

    /** Returns the next leader or value. The owner polls until it is empty, and closes the watch if it throws. */
    public Optional<KeyValue> poll() {
        if (!begun) {
            begun = true;
            if (isLedAt(watch.opened())) {
                return leader;
            }
        }
        KeyWatch.Batch batch;
        do {
            // A limit of one byte returns one revision at a time.
            batch = watch.poll(1);
            for (KeyWatch.Change change : batch.changes()) {
                if (concernsLeader(change) && isLedAt(change.revision())) {
                    return leader;
                }
            }
        } while (batch.more());
        return Optional.empty();
    }

    private boolean concernsLeader(KeyWatch.Change change) {
        return leader.map(key -> change.events().stream().anyMatch(event -> event.key().equals(key.key())))
                .orElse(true);
    }

    private boolean isLedAt(Revision revision) {
        leader = leaderAt.apply(revision);
        return leader.isPresent();
    }

    @Override
    public void close() {
        watch.close();
    }
}
