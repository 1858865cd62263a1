package dev.roster.server.rollout.analysis;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the instances on one side of a comparison have reported. Every time is an age in milliseconds.
 *
 * @param spans in no order; those of different instances and members overlap
 */
public record Traffic(List<Span> spans, List<Streak> streaks, List<Start> starts) {
    static final Traffic NONE = new Traffic(List.of(), List.of(), List.of());

    /** The requests of a period, whose beginning is the greater age. */
    record Span(long from, long to, CallCounts counts) {}

    /**
     * An instance whose last requests have all failed.
     *
     * @param failed the age of the last failure
     * @param heard the age of its last report
     */
    record Streak(String instance, int length, long failed, long heard) {}

    /** A start of an instance. Several members may know of one, which then has the same id. */
    public record Start(String instance, String id, long age) {}

    Traffic plus(Traffic other) {
        return new Traffic(Stream.concat(spans.stream(), other.spans.stream()).toList(),
                Stream.concat(streaks.stream(), other.streaks.stream()).toList(),
                Stream.concat(starts.stream(), other.starts.stream()).toList());
    }

    /** Returns it with the starts of another source, if those show more restarts. Adding them would count twice. */
    public Traffic orStarts(List<Start> others) {
        Traffic other = new Traffic(spans, streaks, others);
        return other.startsOfOneInstance().size() > startsOfOneInstance().size() ? other : this;
    }

    /** Returns what began no earlier than an age. */
    public Traffic since(long age) {
        return new Traffic(spans.stream().filter(span -> span.from <= age).toList(),
                streaks.stream().filter(streak -> streak.failed <= age).toList(),
                starts.stream().filter(start -> start.age <= age).toList());
    }

    /** Returns the requests of the spans that ended between two ages, both included. */
    CallCounts between(long older, long newer) {
        return sum(span -> span.to <= older && span.to >= newer);
    }

    CallCounts sum(Predicate<Span> wanted) {
        return CallCounts.sum(spans.stream().filter(wanted).map(Span::counts).toList());
    }

    public CallCounts total() {
        return sum(_ -> true);
    }

    /** Returns the age of the first request; 0 without one. */
    public long first() {
        return spans.stream().mapToLong(Span::from).max().orElse(0);
    }

    /** Returns the age of the last report with requests. */
    public long last() {
        return spans.stream().mapToLong(Span::to).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the starts of the instance that has the most. */
    List<Start> startsOfOneInstance() {
        return starts.stream()
                .collect(Collectors.groupingBy(Start::instance,
                        Collectors.toMap(Start::id, one -> one, (one, _) -> one)))
                .values().stream().max(Comparator.comparingInt(Map::size)).map(ofOne -> List.copyOf(ofOne.values()))
                .orElse(List.of());
    }

    void write(ValueWriter writer) {
        writer.count(spans.size());
        spans.forEach(span -> span.counts.writeAll(writer.number(span.from).number(span.to)));
        writer.count(streaks.size());
        streaks.forEach(one -> writer.text(one.instance).number(one.length).number(one.failed).number(one.heard));
        writer.count(starts.size());
        starts.forEach(one -> writer.text(one.instance).text(one.id).number(one.age));
    }

    static Traffic read(ValueReader in) {
        return new Traffic(list(in, () -> new Span(in.number("from"), in.number("to"), CallCounts.readAll(in))),
                list(in, () -> new Streak(in.text("instance"), (int) in.number("length"), in.number("failed"),
                        in.number("heard"))),
                list(in, () -> new Start(in.text("instance"), in.text("id"), in.number("age"))));
    }

    static <T> List<T> list(ValueReader reader, Supplier<T> element) {
        return IntStream.range(0, reader.count("elements")).mapToObj(_ -> element.get()).toList();
    }
}
