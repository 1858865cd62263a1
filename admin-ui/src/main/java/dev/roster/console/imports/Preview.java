package dev.roster.console.imports;

import dev.roster.api.config.ConfigCopyRequest.Conflict;
import dev.roster.api.config.ConfigImportItem;
import dev.roster.api.config.ConfigImportItem.Outcome;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.console.diff.DiffView;
import dev.roster.console.editor.Impact;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Slice;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What would become of each entry while nothing is decided about items that differ. */
record Preview(ConfigImportReport report, String settings) {

    /** What a change set holds. */
    private static final int MAX_DRAFTS = 200;

    /** What needs a decision first. */
    private static final List<Outcome> ORDER = List.of(Outcome.MALFORMED, Outcome.CONFLICT, Outcome.CREATED,
            Outcome.UNCHANGED, Outcome.IGNORED);

    /** How many items change at most. */
    public int changes() {
        return report.created() + report.conflicting();
    }

    /** What running clients will do if all new and differing items are imported. */
    Impact impact(Api api) {
        return Impact.of(api, report.namespace(), Stream.concat(items(Outcome.CONFLICT), items(Outcome.CREATED))
                .map(item -> new Impact.Document(Objects.requireNonNull(item.name()), item.format(),
                        item.after()))
                .toList());
    }

    /** Whether clients will reject nothing that these terms publish, or the user has confirmed it. */
    boolean isConfirmed(Origin.Terms terms, @Nullable String accept, Api api) {
        if (terms.changeSet() != null) {
            return true;
        }
        Impact impact = impact(api);
        return impact.allows(accept) || (terms.conflict() == Conflict.SKIP
                && items(Outcome.CREATED).noneMatch(item -> impact.rejects(Objects.requireNonNull(item.name()))));
    }

    private Stream<ConfigImportItem> items(Outcome outcome) {
        return report.items().stream().filter(item -> item.outcome() == outcome);
    }

    public int decisions() {
        return Integer.signum(report.malformed()) + Integer.signum(report.conflicting());
    }

    public boolean fitsChangeSet() {
        return changes() <= MAX_DRAFTS;
    }

    /** Whether it does once the items that differ are left out. */
    public boolean newFitChangeSet() {
        return report.created() <= MAX_DRAFTS;
    }

    /** Changes when other items or versions would be replaced or copied, or the archive is read another way. */
    public String fingerprint() {
        return UUID.nameUUIDFromBytes(
                report.items().stream()
                        .map(item -> item.name() + " " + item.outcome() + " " + item.version() + " " + item.takenFor())
                        .collect(Collectors.joining("\n", settings, "")).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    public Map<Outcome, Long> counts() {
        return report.items().stream().collect(Collectors.groupingBy(ConfigImportItem::outcome,
                () -> new TreeMap<>(Comparator.comparingInt(ORDER::indexOf)), Collectors.counting()));
    }

    /**
     * How an item would change.
     *
     * @param diff null if the response did not include its documents
     */
    record Difference(ConfigImportItem item, @Nullable DiffView diff) {}

    /** Returns the differences of the entries that are new or differ. */
    static List<Difference> differences(List<ConfigImportItem> items) {
        return items.stream().filter(item -> item.outcome() == Outcome.CONFLICT || item.outcome() == Outcome.CREATED)
                .map(item -> new Difference(item, item.before() == null || item.after() == null
                        ? null
                        : DiffView.between(item.before(), item.after(), false)))
                .toList();
    }

    /** The entries with an outcome, all if it is null. */
    Slice<ConfigImportItem> rows(@Nullable Outcome outcome, int from) {
        return Slice.of(report.items().stream().filter(item -> outcome == null || item.outcome() == outcome)
                .sorted(Comparator.comparingInt(item -> ORDER.indexOf(item.outcome()))).toList(), from, Slice.ROWS);
    }
}
