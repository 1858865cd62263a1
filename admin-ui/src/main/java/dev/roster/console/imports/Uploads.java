package dev.roster.console.imports;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * Keeps files in memory between their preview and their import: the last one of each user. The oldest makes room for a new one.
 * Safe for concurrent use.
 */
@Component
final class Uploads {
    /** With {@link Upload#MAX_BYTES} each, that is 64 MiB at most. */
    static final int MAX_FILES = 8;

    /** Files that arrive at the same time. The container gathers them in memory, outside the server's budget for bodies. */
    static final int MAX_ARRIVING = 4;
    static final Duration KEPT_FOR = Duration.ofMinutes(30);

    private record Kept(String id, Upload upload, Instant until) {}

    private final InstantSource clock;
    private final LinkedHashMap<String, Kept> byUser = new LinkedHashMap<>();
    private final Set<String> sending = new HashSet<>();

    @Autowired
    Uploads(ObjectProvider<InstantSource> clock) {
        this(clock.getIfUnique(InstantSource::system));
    }

    Uploads(InstantSource clock) {
        this.clock = clock;
    }

    /** Whether a file of this user may be read now, one at a time. If so, {@link #endTurn} must follow. */
    synchronized boolean takeTurn(String user) {
        return sending.size() < MAX_ARRIVING && sending.add(user);
    }

    synchronized void endTurn(String user) {
        sending.remove(user);
    }

    /** Returns the id by which this user finds it again. */
    synchronized String keep(String user, Upload upload) {
        String id = UUID.randomUUID().toString();
        byUser.putLast(user, new Kept(id, upload, clock.instant().plus(KEPT_FOR)));
        if (byUser.size() > MAX_FILES) {
            byUser.pollFirstEntry();
        }
        return id;
    }

    synchronized Optional<Upload> find(String user, String id) {
        Instant now = clock.instant();
        byUser.values().removeIf(kept -> !kept.until().isAfter(now));
        return Optional.ofNullable(byUser.get(user)).filter(kept -> kept.id().equals(id)).map(Kept::upload);
    }

    synchronized void forget(String id) {
        byUser.values().removeIf(kept -> kept.id().equals(id));
    }
}
