package dev.roster.console.coordination;

import dev.roster.api.coordination.BarrierPhase;
import dev.roster.api.coordination.BarrierState;
import dev.roster.api.coordination.Claim;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.coordination.QueueState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A thing as the lists show it. */
sealed interface Row {

    /** What needs somebody first, then what most wait for. */
    Comparator<Row> BY_NEED = Comparator.comparing(Row::attention).thenComparingInt(Row::pressure).reversed()
            .thenComparing(Row::name);

    String name();

    default boolean attention() {
        return false;
    }

    /** How many programs or items wait. */
    default int pressure() {
        return 0;
    }

    /** What the filter looks at. */
    default Stream<String> words() {
        return Stream.of(name());
    }

    /** The session whose last sign of life stands in the row. */
    default Optional<String> watchedSession() {
        return Optional.empty();
    }

    /** What people know a session by. */
    static String program(String sessionName, String session) {
        return sessionName.isBlank() ? session : sessionName;
    }

    /**
     * A lock, an election or a semaphore.
     *
     * @param claims the first few, holders first
     */
    record Claimed(String name, ClaimSummary summary, List<Claim> claims, boolean attention) implements Row {

        /** As on the overview. Candidates of an election are meant to wait. */
        private static final Duration LONG = Duration.ofMinutes(15);

        static Claimed of(Topic topic, ClaimSummary summary, Instant now) {
            List<Claim> claims = Objects.requireNonNullElse(summary.claims(), List.of());
            return new Claimed(summary.name(), summary, claims, topic != Topic.ELECTIONS && summary.waiting() > 0
                    && !claims.isEmpty() && claims.getFirst().since().plus(LONG).isBefore(now));
        }

        public @Nullable Claim holder() {
            return claims.stream().filter(Claim::held).findFirst().orElse(null);
        }

        public String holders() {
            int named = claims.stream().filter(Claim::held).mapToInt(Claim::permits).sum();
            return programs(true) + (named < summary.held() ? " …" : "");
        }

        public String waiters() {
            long named = claims.stream().filter(claim -> !claim.held()).count();
            return programs(false) + (named < summary.waiting() ? " …" : "");
        }

        private String programs(boolean held) {
            return claims.stream().filter(claim -> claim.held() == held)
                    .map(claim -> program(claim.sessionName(), claim.session())).collect(Collectors.joining(", "));
        }

        @Override
        public int pressure() {
            return summary.waiting();
        }

        @Override
        public Stream<String> words() {
            return Stream.concat(Stream.of(name),
                    claims.stream().flatMap(claim -> Stream.of(claim.sessionName(), claim.owner(), claim.session())));
        }

        @Override
        public Optional<String> watchedSession() {
            return Optional.ofNullable(holder()).map(Claim::session);
        }
    }

    record Queued(String name, QueueState queue) implements Row {

        private static final double NEARLY_FULL = 0.8;

        @Override
        public boolean attention() {
            return queue.size() > 0 && queue.size() >= NEARLY_FULL * queue.capacity();
        }

        @Override
        public int pressure() {
            return queue.size();
        }
    }

    record Barred(String name, BarrierState barrier) implements Row {

        @Override
        public boolean attention() {
            return barrier.phase() == BarrierPhase.BROKEN;
        }

        @Override
        public int pressure() {
            return barrier.phase() == BarrierPhase.WAITING ? barrier.standing() : 0;
        }
    }

    record Counted(String name, long value, long revision) implements Row {}

    record Opened(CoordinationSession session) implements Row {

        @Override
        public String name() {
            return program(session.name(), session.id());
        }

        @Override
        public Stream<String> words() {
            return Stream.of(session.name(), session.owner(), session.id());
        }

        @Override
        public Optional<String> watchedSession() {
            return Optional.of(session.id());
        }
    }
}
