package dev.roster.console.overview;

import dev.roster.api.overview.ActivityEntry;
import dev.roster.api.overview.FailureCause;
import dev.roster.api.overview.Finding;
import dev.roster.api.overview.RequestFailure;
import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceConcern;
import dev.roster.console.activity.ActivityRow;
import dev.roster.console.activity.ActivityRows;
import dev.roster.console.layout.Address;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of what needs attention.
 *
 * @param lastChanges those that the evidence of failing requests points to
 * @param recentChanges those before a failure whose cause is not known
 */
record FindingRow(Finding finding, List<ActivityRow> lastChanges, List<ActivityRow> recentChanges) {

    static List<FindingRow> of(List<Finding> findings, ActivityRows rows, Rights rights) {
        return findings.stream().map(one -> {
            Function<Function<RequestFailure, @Nullable List<ActivityEntry>>, List<ActivityRow>> rowsOf = entries -> Optional
                    .ofNullable(one.failure()).map(entries).orElse(List.of()).stream()
                    .map(change -> rows.of(change, rights, one.namespace(), one.name())).toList();
            return new FindingRow(one, rowsOf.apply(RequestFailure::lastChanges),
                    rowsOf.apply(RequestFailure::recentChanges));
        }).toList();
    }

    /** Returns the page on which the cause of failing requests is dealt with. */
    public String remedy() {
        FailureCause cause = Objects.requireNonNull(Objects.requireNonNull(finding.failure()).cause());
        String ns = finding.namespace();
        String item = String.valueOf(cause.item());
        return (switch (cause.kind()) {
            case "gray_release" -> Address.of(ns, "releases", item, String.valueOf(cause.subject()));
            case "canary" -> Address.of(ns, "services", cause.service(), "routing");
            case "rotation" -> Address.of(ns, "configs", item);
            case "maintenance" -> Address.of(ns, "maintenance");
            case "instance" -> Address.of(ns, "services", cause.service(), "instances", cause.instances().getFirst());
            case "deployment", "drain", "crash", "stop", "unhealthy", "no_instance", "health_indicator",
                    "unreachable" ->
                Address.of(ns, "services", cause.service());
            case "hidden" -> Address.of(ns, "apps", finding.name(), "activity");
            default -> Address.of(ns, "apps", cause.service(), "activity");
        }).toString();
    }

    /** Returns the page that undoes those of the last changes which the user may undo in one step, or null. */
    public @Nullable String undo() {
        List<ActivityRow> all = lastChanges.stream().filter(one -> one.undo() != null).toList();
        if (all.isEmpty()) {
            return null;
        }
        ActivityEntry first = all.getFirst().entry();
        List<ActivityEntry> others = all.stream().skip(1).map(ActivityRow::entry)
                .filter(one -> one.namespace().equals(first.namespace())).toList();
        if (others.stream().allMatch(one -> one.changeSet() != null && one.changeSet().equals(first.changeSet()))) {
            return all.getFirst().undo();
        }
        return Address.of(first.namespace(), "undo").with("item", first.name()).with("version", version(first))
                .with("also",
                        others.stream().map(one -> one.name() + ':' + version(one)).collect(Collectors.joining(",")))
                .with("from", first.namespace().equals(finding.namespace()) ? finding.name() : null).toString();
    }

    private static long version(ActivityEntry entry) {
        return Objects.requireNonNull(entry.change()).number();
    }

    /** Whether callers of a service are affected, as opposed to a warning. */
    public boolean isDown() {
        ServiceConcern concern = finding.concern();
        if (finding.failure() != null) {
            return true;
        }
        if (finding.regression() != null) {
            return !finding.regression().undone();
        }
        return concern != null
                && (Boolean.TRUE.equals(concern.lost()) || concern.callers() != null
                        || concern.kind().compareTo(ConcernKind.DOWN) <= 0);
    }
}
