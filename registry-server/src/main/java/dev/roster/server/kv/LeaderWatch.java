package dev.roster.server.kv;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import java.util.Optional;
import java.util.function.Function;

/** Follows an election: the present leader first, then each value and each leader after it. Used like a {@link KeyWatch}. */
public final class LeaderWatch implements AutoCloseable {

    private final KeyWatch watch;
    private final Function<Revision, Optional<KeyValue>> leaderAt;
    private Optional<KeyValue> leader = Optional.empty();
    private boolean begun;

    LeaderWatch(KeyWatch watch, Function<Revision, Optional<KeyValue>> leaderAt) {
        this.watch = watch;
        this.leaderAt = leaderAt;
    }

    /** Returns the next that there is to tell. Its owner polls until nothing is left, and closes it if it throws. */
    public Optional<KeyValue> poll() {
        if (!begun) {
            begun = true;
            if (isLedAt(watch.opened())) {
                return leader;
            }
        }
        KeyWatch.Batch batch;
        do {
            // One byte has room for one revision.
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
