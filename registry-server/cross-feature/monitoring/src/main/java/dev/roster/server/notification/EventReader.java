package dev.roster.server.notification;

import dev.roster.server.config.GrayMark;
import dev.roster.server.config.reference.CredentialExpiry;
import dev.roster.server.config.reference.StoreState;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.start.FailedStart;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads events from the history of this member's replica. For one thread, once the member has caught up. */
final class EventReader {
    private static final List<KeyRange> RANGES = Stream
            .concat(Stream.of(CanaryState.ALL, Regression.ALL, FailedStart.ALL, GrayMark.all(), ReferenceValues.ALL,
                    StoreState.ALL, CredentialExpiry.ALL),
                    ConfigEvents.ranges().stream())
            .toList();
    private static final Logger log = LoggerFactory.getLogger(EventReader.class);

    private final Store store;
    private final Outages outages;
    private Instant notBefore;
    private @Nullable Revision services;
    private Revision configuration = Revision.ZERO;
    private Revision lastChange = Revision.ZERO;

    /** @param started when this member started; older events in the history are skipped, unless it {@link #resume}s */
    EventReader(Store store, Outages outages, Instant started) {
        this.store = store;
        this.outages = outages;
        this.notBefore = started;
    }

    /** Continues after the {@link #lastChange} from before a restart. */
    void resume(Revision last) {
        notBefore = Instant.EPOCH;
        configuration = last;
        lastChange = last;
    }

    /** Returns the last revision read that could cause an event, other than an outage. */
    Revision lastChange() {
        return lastChange;
    }

    /** Emits the events since the last call. */
    void read(Instant now, Consumer<Event> sink) {
        ReadView view = store.view();
        readServices(view, now);
        outages.due(now).forEach(sink);
        readConfiguration(view, now, sink);
    }

    private void readServices(ReadView view, Instant now) {
        Revision last = services;
        // If this fails halfway, the counts are rebuilt.
        services = null;
        try {
            if (last == null) {
                outages.survey(new RegistryView(view), now);
            } else {
                follow(List.of(RegistryChanges.everything(), RegistryChanges.unhealthy()), last, view,
                        (revision, events) -> {
                            outages.changed(revision.value(), events, now);
                            return true;
                        });
            }
            services = view.revision();
        } catch (RevisionCompactedException e) {
            log.debug("Rescanning all services: their changes are no longer kept", e);
        }
    }

    private void readConfiguration(ReadView view, Instant now, Consumer<Event> sink) {
        Instant stale = now.minus(Outbox.MAX_AGE);
        try {
            follow(RANGES, configuration, view, (revision, events) -> {
                configuration = revision;
                lastChange = revision;
                Stream.concat(ConfigEvents.publications(revision.value(), events),
                        events.stream().flatMap(change -> ConfigEvents.decode(revision.value(), change)
                                .or(() -> CanaryEvents.decode(view, revision.value(), change))
                                .or(() -> RolloutEvents.regression(revision.value(), change))
                                .or(() -> RolloutEvents.failedStart(revision.value(), change))
                                .or(() -> RolloutEvents.progress(revision.value(), change))
                                .or(() -> SecretEvents.decode(revision.value(), change)).stream()))
                        .filter(event -> !event.at().isBefore(notBefore) && event.at().isAfter(stale)).forEach(sink);
                return true;
            });
            configuration = view.revision();
        } catch (RevisionCompactedException e) {
            configuration = e.oldest();
        }
    }

    private void follow(List<KeyRange> ranges, Revision after, ReadView view, ChangeSink sink) {
        if (view.revision().isAfter(after)) {
            try (ChangeCursor cursor = store.cursor(ranges, after, () -> {})) {
                while (view.revision().isAfter(cursor.position())) {
                    cursor.read(view.revision().value(), sink);
                }
            }
        }
    }
}
