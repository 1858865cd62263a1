package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The first report of failing requests.
 *
 * @param versions of the items that the instance used then; empty if a caller reported the failures
 * @param untried the items of its last change, if it had served no requests with them before
 * @param severity from 0 to 100
 */
public record Onset(Instant at, Map<ItemKey, Long> versions, Set<ItemKey> untried, int severity) {

    /** Returns whether it starts a new outage, as opposed to continuing the failures of an earlier one. */
    boolean replaces(@Nullable Onset earlier) {
        return earlier == null || severity > 2 * earlier.severity;
    }

    static void write(ValueWriter writer, @Nullable Onset onset) {
        writer.flag(onset != null);
        if (onset != null) {
            writer.instant(onset.at).count(onset.versions.size());
            onset.versions.forEach((item, version) -> writer.text(item.toString()).number(version));
            writer.texts(onset.untried.stream().map(ItemKey::toString).toList()).octet(onset.severity);
        }
    }

    static @Nullable Onset read(ValueReader in) {
        if (!in.flag("failing")) {
            return null;
        }
        return new Onset(in.instant("at"),
                Traffic.list(in, () -> Map.entry(ServedReport.item(in.text("item")), in.number("version"))).stream()
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)),
                in.texts("untried").stream().map(ServedReport::item).collect(Collectors.toSet()), in.octet("severity"));
    }
}
