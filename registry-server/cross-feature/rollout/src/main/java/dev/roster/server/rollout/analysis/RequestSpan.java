package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The requests that one instance has served for a while, with the same code and items.
 *
 * @param from when its first report arrived
 * @param version of the code; empty if it has none
 */
public record RequestSpan(Cut cut, Instant from, Instant to, String version, Map<ItemKey, Long> items, long calls,
        long errors) {

    private static final int SOUND_CALLS = 30;

    /** Why a span begins. */
    public enum Cut {
        /** The process has started. */
        START,
        /** An item has changed. The first requests after that may still be served with the old values. */
        CHANGE, OTHER
    }

    /** Returns whether enough of its requests have failed for a service to need attention. */
    public boolean fails() {
        return errors > 0 && 100 * errors >= ErrorWindow.FAILING_PERCENT * calls;
    }

    /** Returns whether it has too many successes to be a chance run among failures. */
    public boolean isSound() {
        return !fails() && calls >= SOUND_CALLS;
    }

    boolean runsSameAs(RequestSpan other) {
        return version.equals(other.version) && items.equals(other.items);
    }

    public long versionOf(ItemKey item) {
        return items.getOrDefault(item, 0L);
    }

    RequestSpan plus(RequestSpan later) {
        return new RequestSpan(cut, from, later.to, version, items, calls + later.calls, errors + later.errors);
    }

    RequestSpan as(Cut other, Map<ItemKey, Long> sameItems) {
        return new RequestSpan(other, from, to, version, sameItems, calls, errors);
    }

    void write(ValueWriter writer) {
        writer.choice(cut).instant(from).instant(to).text(version).count(items.size());
        items.forEach((item, number) -> writer.text(item.toString()).number(number));
        writer.number(calls).number(errors);
    }

    static RequestSpan read(ValueReader in) {
        return new RequestSpan(in.choice("cut", Cut.class), in.instant("from"), in.instant("to"), in.text("version"),
                Traffic.list(in, () -> Map.entry(ServedReport.item(in.text("item")), in.number("version"))).stream()
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)),
                in.number("calls"), in.number("errors"));
    }
}
