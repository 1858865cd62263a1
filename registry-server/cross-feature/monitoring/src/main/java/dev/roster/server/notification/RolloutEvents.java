package dev.roster.server.notification;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.gray.GrayChanges;
import dev.roster.server.config.start.FailedStart;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the events of failing publications and those that both kinds of rollout have. Not thread-safe. */
final class RolloutEvents {
    private final Stalls stalls;
    private Set<String> reported = Set.of();

    RolloutEvents(Stalls stalls) {
        this.stalls = stalls;
    }

    static Optional<Event> regression(long revision, KeyEvent event) {
        KeyValue current = event.current();
        if (current == null || !Regression.ALL.contains(event.key())) {
            return Optional.empty();
        }
        Regression regression = Regression.read(current);
        ItemKey item = regression.item();
        return Optional.of(new Event(EventType.CHANGE_REGRESSED, item.namespace(), item.name().value(), revision,
                regression.at(),
                "Requests of " + regression.service() + " in " + item.namespace() + " began to fail after version "
                        + regression.version() + " of " + item.name() + " was published: " + regression.evidence()
                        + ". "
                        + outcome(regression),
                "configs/" + item.name(),
                Map.of("item", item.name().value(), "version", regression.version(), "service",
                        regression.service().value(), "undone", regression.undone())));
    }

    /** Further starts that fail in the same way only renew the record. */
    static Optional<Event> failedStart(long revision, KeyEvent event) {
        return Optional.ofNullable(event.current())
                .filter(current -> FailedStart.ALL.contains(event.key())
                        && current.created().equals(current.modified()))
                .map(FailedStart::read).map(failed -> {
                    ItemKey item = failed.blame().item();
                    String application = failed.setup().application().name();
                    return new Event(EventType.CHANGE_REGRESSED, item.namespace(), item.name().value(), revision,
                            failed.at(),
                            "An instance of " + application + " could not start with version " + failed.version()
                                    + " of " + item + ". " + failed.evidence() + ".",
                            "configs/" + item.name(), Map.of("item", item.name().value(), "version", failed.version(),
                                    "service", application, "undone", false));
                });
    }

    private static String outcome(Regression regression) {
        if (!regression.undone()) {
            return "It is still in effect.";
        }
        return regression.notUndoneBecause() == null
                ? "It was undone automatically."
                : "A part of it was undone automatically.";
    }

    static Optional<Event> progress(long revision, KeyEvent event) {
        return Optional.ofNullable(event.current()).filter(_ -> CanaryState.ALL.contains(event.key()))
                .map(CanaryState::read)
                .filter(state -> state.verdict() == null || state.verdict().promoted())
                .map(state -> new Subject(state.service().namespace(), true, state.service().name().value(),
                        state.version())
                        .progressed(revision, state.since(), state.step(), !state.isRunning()))
                .or(() -> GrayChanges.decodeProgress(event)
                        .map(gray -> new Subject(gray.item().namespace(), false, gray.item().name().value(),
                                Long.toString(gray.version()))
                                .progressed(revision, gray.timeline().getLast().at(), gray.step(), !gray.isActive())));
    }

    /** A canary or a gray release. */
    private record Subject(NamespaceName namespace, boolean canary, String name, String version) {

        Event progressed(long revision, Instant at, int step, boolean promoted) {
            return event(EventType.ROLLOUT_PROGRESSED, revision, at,
                    promoted ? "was promoted" : "has begun step " + step,
                    Map.of("step", step, "promoted", promoted));
        }

        Event event(EventType type, long revision, Instant at, String predicate, Map<String, Object> further) {
            Map<String, Object> facts = new HashMap<>(further);
            facts.putAll(Map.of(canary ? "service" : "item", name, "version", version));
            return new Event(type, namespace, name, revision, at,
                    (canary ? "The canary " : "The gray release ") + version + " of " + name + " in " + namespace + " "
                            + predicate + ".",
                    canary ? "services/" + name : "releases/" + name + "/" + version, facts);
        }
    }

    /** Returns the steps that have passed their deadline since the last call. A new leader repeats them with the same ids. */
    List<Event> stalled(Instant now) {
        List<Stalls.Stall> current = stalls.current();
        List<Event> events = current.stream().filter(one -> !reported.contains(one.id())).map(one -> event(one, now))
                .toList();
        reported = current.stream().map(Stalls.Stall::id).collect(Collectors.toSet());
        return events;
    }

    private static Event event(Stalls.Stall stall, Instant now) {
        String waitingFor = Objects.requireNonNullElse(stall.analysis().waitingFor(), "evidence");
        return new Subject(stall.namespace(), stall.canary(), stall.name(), stall.version()).event(
                EventType.ROLLOUT_STALLED,
                stall.revision(), now,
                "is stalled at step " + stall.step() + ", waiting for " + waitingFor + ". "
                        + stall.analysis().message(),
                Map.of("step", stall.step(), "verdict", stall.analysis().verdict(), "waitingFor", waitingFor));
    }
}
