package dev.roster.system.cloud;

import dev.roster.system.cloud.History.Cause;
import dev.roster.system.cloud.History.Counter;
import dev.roster.system.cloud.History.Hold;
import dev.roster.system.cloud.History.Life;
import dev.roster.system.cloud.History.Lookup;
import dev.roster.system.cloud.History.Pulse;
import dev.roster.system.cloud.History.Read;
import dev.roster.system.cloud.History.Respite;
import dev.roster.system.cloud.History.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Judges a {@link History}. A slow answer proves nothing: an instance is lost only if a lookup that lay wholly within its life lacks
 * it, and shown too long only if a lookup that began after its deadline has it.
 *
 * <p>The deadline is the TTL and a margin after the last heartbeat. A respite that begins before the deadline moves it to the TTL and
 * the margin after the respite. Elections and standstills are found from the pulses.
 */
final class CrowdJudge {

    /** A leader that has heard nobody for longer extends each lease, to a full period at most. */
    private static final long STANDSTILL_MILLIS = 1000;

    private final History history;
    private final long ttl;
    private final long margin;
    private final List<Respite> respites;
    private final List<String> violations = new ArrayList<>();

    /** For how long after its TTL each dead instance was last shown, by the cause of the last respite that it had. */
    private final Map<String, LongSummaryStatistics> lateness = new TreeMap<>();

    /** How late those instances were that would be violations if only elections gave a respite. */
    private final LongSummaryStatistics excused = new LongSummaryStatistics();

    CrowdJudge(History history, Duration ttl, Duration margin) {
        this.history = history;
        this.ttl = ttl.toMillis();
        this.margin = margin.toMillis();
        this.respites = respites(history);
        List<Lookup> lookups = history.all(Lookup.class);
        for (Life life : history.all(Life.class)) {
            checkShown(life, lookups);
            checkGone(life, lookups);
        }
        checkReads();
        checkHolds();
    }

    /** Returns what is wrong, a line each. */
    List<String> violations() {
        return violations;
    }

    String summary() {
        StringBuilder text = new StringBuilder(
                "%d instances, %d lookups, %d writes, %d reads, %d holds of the lock; respites %s; %d violations"
                        .formatted(history.all(Life.class).size(), history.all(Lookup.class).size(),
                                history.all(Write.class).size(),
                                history.all(Read.class).size(), history.all(Hold.class).size(),
                                respites.stream().collect(Collectors.groupingBy(Respite::cause, Collectors.counting())),
                                violations.size()));
        lateness.forEach((since, times) -> text.append("%nshown beyond the TTL since %s: at most %d ms, of %d"
                .formatted(since, times.getMax(), times.getCount())));
        text.append("%ntoo late but for starts and standstills: %d, at most %d ms beyond the TTL"
                .formatted(excused.getCount(), Math.max(0, excused.getMax())));
        return text.toString();
    }

    private static List<Respite> respites(History history) {
        List<Respite> all = new ArrayList<>(history.all(Respite.class));
        List<Pulse> pulses = history.all(Pulse.class).stream().sorted(Comparator.comparingLong(Pulse::at)).toList();
        long term = 0;
        for (int i = 1; i < pulses.size(); i++) {
            Pulse before = pulses.get(i - 1);
            Pulse pulse = pulses.get(i);
            term = Math.max(term, before.term());
            if (pulse.term() > term) {
                all.add(new Respite(Cause.ELECTION, before.at(), pulse.at()));
            } else if (pulse.at() - before.at() > STANDSTILL_MILLIS) {
                all.add(new Respite(Cause.STANDSTILL, before.at(), pulse.at()));
            }
        }
        all.sort(Comparator.comparingLong(Respite::from));
        return all;
    }

    /** Returns the last respite that makes a period begin anew. */
    private static Optional<Respite> lastRespite(List<Respite> respites, long begin, long period) {
        Optional<Respite> last = Optional.empty();
        for (Respite respite : respites) {
            long since = last.map(Respite::until).orElse(begin);
            if (respite.from() <= since + period && respite.until() > since) {
                last = Optional.of(respite);
            }
        }
        return last;
    }

    /** Returns by when every replica shows what was acknowledged at a time. */
    private long replicatedBy(long acknowledged) {
        return lastRespite(respites, acknowledged, margin).map(Respite::until).orElse(acknowledged) + margin;
    }

    private void checkShown(Life life, List<Lookup> lookups) {
        long from = replicatedBy(life.born());
        lookups.stream().filter(lookup -> lookup.began() > from && lookup.ended() < life.lastSent() + ttl)
                .filter(lookup -> !lookup.ports().contains(life.port())).findFirst()
                .ifPresent(lookup -> violations.add("lost: " + life + " is not in " + lookup));
    }

    private void checkGone(Life life, List<Lookup> lookups) {
        Optional<Respite> respite = lastRespite(respites, life.died(), ttl + margin);
        long end = respite.map(Respite::until).orElse(life.died()) + ttl;
        lookups.stream().filter(lookup -> lookup.ports().contains(life.port()))
                .max(Comparator.comparingLong(Lookup::began)).ifPresent(last -> {
                    long late = last.began() - end;
                    lateness.computeIfAbsent(respite.map(one -> one.cause().name()).orElse("the last heartbeat"),
                            _ -> new LongSummaryStatistics()).accept(late);
                    if (late > margin) {
                        violations.add("dead: " + life + " is shown " + late + " ms beyond its TTL in " + last
                                + respite.map(one -> " after " + one).orElse(""));
                    } else {
                        noteIfExcused(life, last);
                    }
                });
    }

    private void noteIfExcused(Life life, Lookup last) {
        List<Respite> elections = respites.stream().filter(one -> one.cause() == Cause.ELECTION).toList();
        long late = last.began() - ttl
                - lastRespite(elections, life.died(), ttl + margin).map(Respite::until).orElse(life.died());
        if (late > margin) {
            excused.accept(late);
        }
    }

    private void checkReads() {
        List<Read> reads = history.all(Read.class);
        for (Write write : history.all(Write.class)) {
            long from = write.counter() == Counter.KV ? write.ended() : replicatedBy(write.ended());
            reads.stream().filter(
                    read -> read.counter() == write.counter() && read.began() > from && read.value() < write.value())
                    .findFirst().ifPresent(read -> violations.add("stale: " + read + " after " + write));
        }
    }

    private void checkHolds() {
        List<Hold> holds = history.all(Hold.class).stream().filter(hold -> hold.from() < hold.until())
                .sorted(Comparator.comparingLong(Hold::from)).toList();
        for (int i = 1; i < holds.size(); i++) {
            if (holds.get(i).from() < holds.get(i - 1).until()) {
                violations.add("two holders: " + holds.get(i - 1) + " and " + holds.get(i));
            }
        }
    }
}
