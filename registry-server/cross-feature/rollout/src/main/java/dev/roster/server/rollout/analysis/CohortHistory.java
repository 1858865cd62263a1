package dev.roster.server.rollout.analysis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** What a cohort has reported to this member. Older spans are longer, so their number grows with the logarithm of the time. Not thread-safe. */
final class CohortHistory {
    /** So many consecutive errors eject an instance by default, in the starter and in Envoy. */
    private static final int MIN_STREAK = 5;

    private static final int MAX_INSTANCES = 16;
    private static final long SECOND = 1000;
    private static final long KEPT_WHILE_WATCHED = Duration.ofHours(1).toMillis();
    private static final long KEPT = Duration.ofMinutes(5).toMillis();
    private static final long START_KEPT = Duration.ofMinutes(10).toMillis();
    private static final long STREAK_KEPT = Duration.ofSeconds(30).toMillis();

    /** These hold times instead of ages. The spans are ordered by their end. */
    private final List<Traffic.Span> spans = new ArrayList<>();
    private final Map<String, Traffic.Streak> streaks = new HashMap<>();
    private final List<Traffic.Start> starts = new ArrayList<>();
    private long lastReport;
    private long lastFailure;

    /** @param watched whether a change of the service is being judged, which needs a longer and finer history */
    void add(ServedReport report, long now, boolean watched) {
        CallCounts counts = report.counts();
        lastReport = now;
        if (counts.errors() + counts.clientErrors() + counts.timeouts() > 0) {
            lastFailure = now;
        }
        if (!counts.isEmpty()) {
            long from = now - report.period().toMillis();
            // The reports of one second form one span, however many instances there are.
            if (!spans.isEmpty() && spans.getLast().to() / SECOND >= now / SECOND) {
                Traffic.Span last = spans.removeLast();
                spans.add(new Traffic.Span(Math.min(last.from(), from), Math.max(last.to(), now),
                        last.counts().plus(counts)));
            } else {
                spans.add(new Traffic.Span(from, now, counts));
            }
        }
        // An instance goes on counting across a change, but its earlier failures are not this cohort's.
        int streak = (int) Math.min(report.consecutiveErrors(),
                spans.stream().mapToLong(span -> span.counts().errors()).sum());
        Traffic.Streak known = streaks.remove(report.instance());
        if ((streak >= MIN_STREAK || (streak > 1 && failsEveryTrial()))
                && (known != null || counts.errors() > 0)
                && streaks.size() < MAX_INSTANCES) {
            streaks.put(report.instance(), new Traffic.Streak(report.instance(), streak,
                    known == null || counts.errors() > 0 ? now : known.failed(), now));
        }
        String process = report.process();
        if (process != null) {
            starts.add(new Traffic.Start(report.instance(), process, now));
            if (starts.size() > MAX_INSTANCES) {
                starts.removeFirst();
            }
        }
        compact(now, watched);
    }

    /** An instance that was ejected before the change gets one request at a time, and would take minutes for a streak. */
    private boolean failsEveryTrial() {
        return spans.size() > 1 && spans.stream().allMatch(span -> span.counts().errors() == span.counts().calls());
    }

    void compact(long now, boolean watched) {
        spans.removeIf(span -> now - span.to() > (watched ? KEPT_WHILE_WATCHED : KEPT));
        streaks.values().removeIf(streak -> now - streak.heard() > STREAK_KEPT);
        starts.removeIf(start -> now - start.age() > START_KEPT);
        for (int i = spans.size() - 1; i >= 2; i--) {
            Traffic.Span newer = spans.get(i);
            Traffic.Span older = spans.get(i - 1);
            // Relative to the cohort's last requests, so that the end of one that has ended stays detailed.
            long age = spans.getLast().to() - newer.to();
            if (newer.to() - spans.get(i - 2).to() <= age / (watched ? 3 : 1)) {
                spans.set(i - 1, new Traffic.Span(Math.min(older.from(), newer.from()), newer.to(),
                        older.counts().plus(newer.counts())));
                spans.remove(i);
            }
        }
    }

    Traffic traffic(long now) {
        LongUnaryOperator age = time -> Math.max(0, now - time);
        return new Traffic(
                spans.stream()
                        .map(one -> new Traffic.Span(age.applyAsLong(one.from()), age.applyAsLong(one.to()),
                                one.counts()))
                        .toList(),
                streaks.values().stream().map(one -> new Traffic.Streak(one.instance(), one.length(),
                        age.applyAsLong(one.failed()), age.applyAsLong(one.heard()))).toList(),
                starts.stream().map(one -> new Traffic.Start(one.instance(), one.id(), age.applyAsLong(one.age())))
                        .toList());
    }

    long lastReport() {
        return lastReport;
    }

    long lastFailure() {
        return lastFailure;
    }

    boolean isEmpty() {
        return spans.isEmpty() && streaks.isEmpty() && starts.isEmpty();
    }

    long memoryBytes() {
        return spans.stream().mapToLong(span -> 40 + span.counts().memoryBytes()).sum()
                + Stream.concat(streaks.keySet().stream(), starts.stream().map(start -> start.instance() + start.id()))
                        .mapToLong(name -> 120L + 2L * name.length()).sum();
    }
}
