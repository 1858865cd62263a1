package dev.roster.server.api.watch;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.config.ItemStatus;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.feed.ChangeFeed.Snapshot;
import dev.roster.server.subscriber.SubscriberName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Keeps discovery working for a Java client that does not isolate denied items, as is its default, while an item cannot be
 * decrypted. The starter leaves such an item out of its request, but this client repeats it. Its first attempt fails, so that it
 * tries members that may have the key. The next gets a snapshot without the item, whose last state it then keeps. Thread-safe.
 */
@Component
final class PartialSnapshots {

    /** After this time the client asks again for what it lacks. */
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    private static final Duration REMEMBERED = Duration.ofMinutes(2);
    private static final int MAX_REMEMBERED = 50_000;

    private final EventEncoder encoder;
    private final InstantSource clock;

    /** By a hash of the request. A collision only costs or saves an attempt. */
    private final Map<Integer, Instant> rejected = Caffeine.newBuilder().executor(Runnable::run)
            .maximumSize(MAX_REMEMBERED).<Integer, Instant>build().asMap();

    PartialSnapshots(EventEncoder encoder, InstantSource clock) {
        this.encoder = encoder;
        this.clock = clock;
    }

    /** Returns the first event of a stream, or throws {@link SecretException}. */
    byte[] encode(WatchStream stream, @Nullable SubscriberName name, Snapshot snapshot, SecretsAccess access) {
        try {
            return encoder.snapshot(snapshot, access);
        } catch (SecretException e) {
            // Without services, the failure tells a starting application to use its last good copy.
            if (snapshot.services().isEmpty() || !isRepeated(
                    Objects.hash(stream.reader(), name, snapshot.items().stream().map(ItemStatus::item).toList()))) {
                throw e;
            }
            stream.endBy(clock.instant().plus(LIFETIME), encoder.snapshotDue(snapshot.revision()));
            return encoder.snapshot(new Snapshot(snapshot.revision(), snapshot.services(),
                    snapshot.items().stream().filter(item -> encoder.canShow(item, access)).toList(), snapshot.keys()),
                    access);
        }
    }

    private boolean isRepeated(int request) {
        Instant now = clock.instant();
        Instant last = rejected.remove(request);
        if (last != null && now.isBefore(last.plus(REMEMBERED))) {
            return true;
        }
        rejected.put(request, now);
        return false;
    }
}
