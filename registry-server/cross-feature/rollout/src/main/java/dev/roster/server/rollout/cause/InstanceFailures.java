package dev.roster.server.rollout.cause;

import dev.roster.server.config.ItemKey;
import dev.roster.server.rollout.analysis.RequestSpan;
import dev.roster.server.rollout.analysis.RequestSpan.Cut;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which instances of a service fail and which do not, and what each has served before. */
final class InstanceFailures {
    /** Failures may precede the onset by this much, in a report that was mostly good. */
    private static final Duration LEAD = Duration.ofSeconds(3);

    /** A publication is in effect by then. */
    private static final Duration DELIVERY = Duration.ofSeconds(5);

    /** Without requests from before a change, it must be this close to the failures. */
    private static final Duration CLOSE = Duration.ofSeconds(15);

    /** An instance that serves requests reports more often. */
    private static final Duration ACTIVE = Duration.ofSeconds(25);

    /** Successes clear a suspect if it would have allowed them with less than this chance. */
    private static final double CHANCE = 0.011;

    private static final double MIN_SHARE = 0.1;

    /** The spans of an instance before its failures, and since. */
    record Failing(String id, List<RequestSpan> before, List<RequestSpan> since) {
        RequestSpan first() {
            return since.getFirst();
        }
    }

    /** An instance without failures, with its last span and the requests that it has served since the onset. */
    record Healthy(RequestSpan last, long successes) {}

    final List<Failing> failing = new ArrayList<>();
    final List<Healthy> healthy = new ArrayList<>();

    /** The share of failures on the failing instances. No failure is taken to be certain. */
    private final double share;

    InstanceFailures(Map<String, List<RequestSpan>> instances, Instant onset, Instant now) {
        double worst = instances.values().stream().flatMap(spans -> after(spans, onset).stream())
                .mapToDouble(span -> span.errors() / (span.calls() + 1.0)).max().orElse(0);
        new TreeMap<>(instances).forEach((id, spans) -> {
            // Back from the last failures to a sound span, so that an earlier outage is left out.
            int first = -1;
            for (int i = spans.size() - 1; i >= 0 && !spans.get(i).to().isBefore(onset.minus(LEAD))
                    && !(first >= 0 && spans.get(i).isSound()); i--) {
                first = shareOf(List.of(spans.get(i))) >= Math.max(MIN_SHARE, worst / 5) ? i : first;
            }
            RequestSpan last = spans.getLast();
            if (first >= 0) {
                failing.add(new Failing(id, spans.subList(0, first), spans.subList(first, spans.size())));
            } else if (last.to().plus(ACTIVE).isAfter(now) && after(spans, onset).stream().allMatch(
                    span -> shareOf(List.of(span)) < MIN_SHARE)) {
                healthy.add(new Healthy(last, successesSince(spans, onset, now)));
            }
        });
        share = Math.clamp(
                shareOf(failing.stream().flatMap(one -> one.since.stream()).filter(span -> !span.isSound()).toList()),
                MIN_SHARE, 0.9);
        healthy.removeIf(one -> !clears(one.successes));
    }

    private static List<RequestSpan> after(List<RequestSpan> spans, Instant onset) {
        return spans.stream().filter(span -> !span.to().isBefore(onset)).toList();
    }

    /** Instances report failures at once, but successes only every ten seconds. So silence counts at half the earlier rate. */
    private static long successesSince(List<RequestSpan> spans, Instant onset, Instant now) {
        RequestSpan last = spans.getLast();
        long seconds = Duration.between(spans.getFirst().from(), last.to()).toSeconds() + 5;
        long silent = Duration.between(Collections.max(List.of(onset, last.to())), now).toSeconds() - 2;
        return last.cut() == Cut.CHANGE
                ? 0
                : after(spans, onset).stream().mapToLong(span -> partSince(span, onset)).sum()
                        + Math.max(0, successesOf(spans.stream()) * silent / seconds / 2);
    }

    /** Estimates the successes of a span since a time. */
    private static long partSince(RequestSpan span, Instant time) {
        long whole = Duration.between(span.from(), span.to()).toMillis() + 1;
        return (span.calls() - span.errors()) * Math.min(whole, Duration.between(time, span.to()).toMillis() + 1)
                / whole;
    }

    private static long successesOf(Stream<RequestSpan> spans) {
        return spans.mapToLong(span -> span.calls() - span.errors()).sum();
    }

    private static double shareOf(List<RequestSpan> spans) {
        return (double) spans.stream().mapToLong(RequestSpan::errors).sum()
                / Math.max(1, spans.stream().mapToLong(RequestSpan::calls).sum());
    }

    private boolean clears(long successes) {
        return Math.pow(1 - share, (double) successes) < CHANCE;
    }

    private long successes(Stream<RequestSpan> spans) {
        return successesOf(spans.filter(span -> shareOf(List.of(span)) < share / 4));
    }

    /** Returns the items with which the failures began, and those that had just been deleted, with version 0. */
    Map<ItemKey, Long> versions() {
        Map<ItemKey, Long> versions = new HashMap<>();
        for (Failing one : failing) {
            one.before.forEach(span -> span.items().keySet().forEach(item -> versions.putIfAbsent(item, 0L)));
            one.first().items().forEach((item, version) -> versions.merge(item, version,
                    (known, other) -> known == 0 ? other : Math.min(known, other)));
        }
        return versions;
    }

    /** Returns whether the failing instances worked until a version arrived, and not afterwards. */
    boolean beganWith(ItemKey item, long version, Instant published) {
        Predicate<RequestSpan> has = span -> version == 0 ? span.versionOf(item) == 0 : span.versionOf(item) >= version;
        return allHave(has) && !anyHealthy(has.and(this::runsFailingCode))
                && !clears(successes(failing.stream().flatMap(one -> one.before.stream()).filter(has)
                        .filter(span -> span.cut() != Cut.CHANGE || span.from().isAfter(published.plus(DELIVERY)))))
                && failing.stream().anyMatch(one -> one.before.reversed().stream()
                        .filter(has.negate().and(span -> span.calls() > 0)).findFirst()
                        .map(last -> shareOf(List.of(last)) < share / 2)
                        .orElseGet(() -> !isNew(one) && one.first().versionOf(item) == version
                                && one.first().from().isBefore(published.plus(CLOSE))));
    }

    /** Returns whether an item went back to an earlier version at about a time, and no instance has worked since. */
    boolean beganWithEarlierVersion(Instant time) {
        return healthy.isEmpty() && !workedWith(span -> span.to().isAfter(time.plus(DELIVERY)))
                && failing.stream().anyMatch(one -> one.before.stream()
                        .filter(span -> span.to().isAfter(time.minus(ACTIVE)))
                        .flatMap(span -> span.items().entrySet().stream())
                        .anyMatch(had -> had.getValue() > one.first().versionOf(had.getKey())));
    }

    private boolean runsFailingCode(RequestSpan span) {
        return failing.stream().anyMatch(one -> one.first().version().equals(span.version()));
    }

    /** Returns whether something tells the failing instances from the healthy ones. */
    boolean differBy(Predicate<RequestSpan> trait) {
        return allHave(trait) && !healthy.isEmpty() && !anyHealthy(trait);
    }

    private boolean allHave(Predicate<RequestSpan> trait) {
        return !failing.isEmpty() && failing.stream().allMatch(one -> trait.test(one.first()));
    }

    private boolean anyHealthy(Predicate<RequestSpan> trait) {
        return healthy.stream().anyMatch(one -> trait.test(one.last));
    }

    /** Returns whether all failing instances have failed since they started. */
    boolean areNew() {
        return !failing.isEmpty() && failing.stream().allMatch(this::isNew);
    }

    private boolean isNew(Failing one) {
        List<RequestSpan> spans = Stream.concat(one.before.stream(), Stream.of(one.first())).toList();
        int start = spans.stream().map(RequestSpan::cut).toList().lastIndexOf(Cut.START);
        return start >= 0 && !clears(successes(one.before.stream().skip(start)));
    }

    /** Returns whether a failing instance had served requests for long enough to clear something that it had. */
    boolean workedWith(Predicate<RequestSpan> trait) {
        return clears(successes(failing.stream().flatMap(one -> one.before.stream()).filter(trait)));
    }

    /** Returns whether an instance has still failed after a time. */
    boolean failedAfter(Instant time) {
        return failing.stream().flatMap(one -> one.since.stream())
                .anyMatch(span -> span.fails() && span.to().isAfter(time));
    }

    List<String> ids() {
        return failing.stream().map(Failing::id).toList();
    }

    /** Returns a text such as "40 of 40 requests have failed on 1 instance since its failures began". */
    String describe() {
        List<RequestSpan> spans = failing.stream().flatMap(one -> one.since.stream()).toList();
        return spans.stream().mapToLong(RequestSpan::errors).sum() + " of "
                + spans.stream().mapToLong(RequestSpan::calls).sum() + " requests have failed on " + failing.size()
                + (failing.size() == 1 ? " instance since its" : " instances since their") + " failures began"
                + (healthy.isEmpty() ? "" : ". Instances without failures: " + healthy.size());
    }
}
