package dev.roster.server.notification;

import dev.roster.server.rollout.cause.Diagnosis;
import dev.roster.server.rollout.cause.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Derives an event from each incident that lasts. Every member follows them, so that a new leader repeats none. Not thread-safe. */
final class IncidentEvents {
    /** By then all reports have arrived, and a single crash or an automatic rollback is over. */
    private static final Duration LASTING = Duration.ofSeconds(20);

    /** An incident that comes back sooner, with the same kind of cause, is the same one. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final Supplier<List<Diagnosis>> diagnoses;
    private final Map<Object, Instant> reported = new HashMap<>();

    IncidentEvents(Supplier<List<Diagnosis>> diagnoses) {
        this.diagnoses = diagnoses;
    }

    /** Returns those that have become due since the last call. */
    List<Event> due(long revision, Instant now) {
        reported.values().removeIf(seen -> seen.plus(REMEMBERED).isBefore(now));
        return Incident.of(diagnoses.get()).stream()
                .filter(one -> now.isAfter(one.first().rate().since().plus(LASTING))
                        && reported.put(List.of(one.first().cause().identity(), one.first().cause().kind()),
                                now) == null)
                .map(one -> event(one, revision)).toList();
    }

    private static Event event(Incident incident, long revision) {
        Diagnosis first = incident.first();
        String name = first.service().name().value();
        return new Event(EventType.SERVICE_FAILING, first.service().namespace(),
                name + "@" + first.rate().since() + " " + first.cause().kind(),
                revision, first.rate().since(), "In " + first.service().namespace() + ", " + incident.message(),
                "apps/" + name,
                Map.of("service", name, "cause", first.cause().kind().name().toLowerCase(Locale.ROOT), "causeService",
                        first.cause().service().name().value(), "alsoFailing", incident.alsoFailing()));
    }
}
