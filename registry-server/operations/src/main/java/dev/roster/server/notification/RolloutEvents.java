package dev.roster.server.notification;

import dev.roster.server.config.ItemKey;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the events of failing publications and of stalled rollouts. Not thread-safe. */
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
                        + (regression.undone() ? "It was undone automatically." : "It is still in effect."),
                "configs/" + item.name(),
                Map.of("item", item.name().value(), "version", regression.version(), "service",
                        regression.service().value(), "undone", regression.undone())));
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
        return new Event(EventType.ROLLOUT_STALLED, stall.namespace(), stall.name(), stall.revision(), now,
                (stall.canary() ? "The canary " : "The gray release ") + stall.version() + " of " + stall.name()
                        + " in "
                        + stall.namespace() + " is stalled at step " + stall.step() + ", waiting for " + waitingFor
                        + ". "
                        + stall.analysis().message() + ".",
                stall.canary() ? "services/" + stall.name() : "releases/" + stall.name() + "/" + stall.version(),
                Map.of(stall.canary() ? "service" : "item", stall.name(), "version", stall.version(), "step",
                        stall.step(),
                        "verdict", stall.analysis().verdict(), "waitingFor", waitingFor));
    }
}
