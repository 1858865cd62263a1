package dev.roster.server.loglevel;

import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A temporary log level as it is stored.
 *
 * @param error null unless it failed
 * @param startTime the {@code start-time} of the instance when it confirmed the level; null unless it is active
 */
record StoredLevel(String id, RequestedLevel request, Instant setAt, String setBy, LogLevelState state,
        @Nullable String error, @Nullable String startTime) {
    private static final int VERSION = 1;

    /** Begins the id of a level for all instances, also in the record of an instance. No other id has a hyphen. */
    static final String SHARED = "all-";

    boolean isShared() {
        return id.startsWith(SHARED);
    }

    String logger() {
        return request.logger();
    }

    /** Never more than the duration, even if this member's clock is behind that of the member that stored it. */
    Duration remaining(Instant now) {
        return now.isBefore(setAt) ? request.duration() : request.duration().minus(Duration.between(setAt, now));
    }

    StoredLevel with(LogLevelState next, @Nullable String nextError) {
        return new StoredLevel(id, request, setAt, setBy, next, nextError, null);
    }

    StoredLevel confirmedBy(@Nullable String instanceStartTime) {
        return new StoredLevel(id, request, setAt, setBy, LogLevelState.ACTIVE, null, instanceStartTime);
    }

    /** A level for all instances stays in the instance's record, or the instance would get it again. */
    Optional<StoredLevel> ended() {
        return isShared() ? Optional.of(with(LogLevelState.ENDED, null)) : Optional.empty();
    }

    /** A pending level may be in effect already, so only a failed one ends without confirmation. */
    Optional<StoredLevel> ending() {
        return state == LogLevelState.FAILED || state == LogLevelState.ENDED
                ? ended()
                : Optional.of(with(LogLevelState.ENDING, null));
    }

    /** @param confirmable whether the process that confirmed the level can be the one that is registered now */
    TemporaryLogLevel show(Instant now, boolean confirmable, @Nullable InstanceKey of) {
        return new TemporaryLogLevel(id, logger(), request.level(),
                state == LogLevelState.ACTIVE && !confirmable ? LogLevelState.PENDING : state,
                remaining(now).truncatedTo(ChronoUnit.MILLIS), setAt.plus(request.duration()), setAt, setBy,
                request.reason(), error, of == null || isShared() ? null : of.id().value());
    }

    static Value write(List<StoredLevel> levels) {
        ValueWriter writer = new ValueWriter(VERSION).count(levels.size());
        levels.forEach(level -> writer.text(level.id).text(level.logger()).text(level.request.level())
                .duration(level.request.duration()).text(level.request.reason()).instant(level.setAt)
                .text(level.setBy).choice(level.state).optionalText(level.error).optionalText(level.startTime));
        return writer.toValue();
    }

    static List<StoredLevel> read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        List<StoredLevel> levels = new ArrayList<>();
        for (int left = reader.count("levels"); left > 0; left--) {
            levels.add(new StoredLevel(reader.text("id"),
                    new RequestedLevel(reader.text("logger"), reader.text("level"), reader.duration("duration"),
                            reader.text("reason")),
                    reader.instant("setAt"), reader.text("setBy"), reader.choice("state", LogLevelState.class),
                    reader.optionalText("error"), reader.optionalText("startTime")));
        }
        reader.end();
        return levels;
    }
}
