package dev.roster.server.api.overview;

import dev.roster.api.overview.Finding;
import dev.roster.server.api.wire.AdoptionRecords;
import dev.roster.server.api.wire.ChangeSetRecords;
import dev.roster.server.api.wire.CoordinationRecords;
import dev.roster.server.api.wire.GitRecords;
import dev.roster.server.api.wire.HealthRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.overview.NamespaceSummary;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.ServiceHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists what needs attention, for the overviews of one namespace and of all. */
final class Findings {

    /** Worst first. Failures come before the lesser issues of services, which can be many. */
    private enum Severity {
        REQUESTS_FAIL, SERVICE_DOWN, REGRESSION, ROLLBACK, STORE, GIT, ITEM_FAILED, CHANGE_SET_FAILED, TOKEN, SERVICE_WARNING, ITEM_NOT_APPLIED, LOCK_HELD
    }

    /** A finding whose record is created only if it is listed; {@code rank} orders those of one severity. */
    private record Ranked(Severity severity, int rank, Supplier<Finding> finding) {}

    private Findings() {}

    /** Returns the worst findings of some namespaces. */
    static List<Finding> of(Stream<Map.Entry<NamespaceName, NamespaceSummary>> summaries, ActivityRecords.Writer writer,
            int limit) {
        return limit == 0
                ? List.of()
                : summaries.flatMap(one -> ranked(one.getKey().value(), one.getValue(), writer).stream())
                        .sorted(Comparator.comparing(Ranked::severity).thenComparingInt(Ranked::rank)).limit(limit)
                        .map(one -> one.finding().get()).toList();
    }

    private static HealthIssue issue(ServiceHealth inNeed) {
        return Objects.requireNonNull(inNeed.concern());
    }

    private static List<Ranked> ranked(String name, NamespaceSummary summary, ActivityRecords.Writer writer) {
        List<Ranked> found = new ArrayList<>();
        summary.otherServicesInNeed().forEach(service -> found.add(new Ranked(
                service.isDown() ? Severity.SERVICE_DOWN : Severity.SERVICE_WARNING,
                issue(service).kind().compareTo(HealthIssue.Kind.DOWN),
                () -> Finding.of(name, service.key().name().value(), HealthRecords.concern(service.concern()))
                        .withOriginalName(service.originalName()))));
        summary.incidents()
                .forEach(one -> found.add(new Ranked(Severity.REQUESTS_FAIL, (int) -one.first().rate().percent(),
                        () -> Finding.of(name, writer.failure(one),
                                summary.regressions().stream().map(OverviewController::regression).toList(),
                                summary.rollbackOf(one).orElse(null)))));
        summary.otherRollbacks()
                .forEach(one -> found.add(new Ranked(Severity.ROLLBACK, 0, () -> Finding.of(name, one))));
        summary.otherRegressions().forEach(one -> found.add(new Ranked(Severity.REGRESSION, one.undone() ? 1 : 0,
                () -> Finding.of(name, OverviewController.regression(one)))));
        summary.failedItems().forEach(item -> found.add(
                new Ranked(Severity.ITEM_FAILED, -item.failed(),
                        () -> Finding.of(name, AdoptionRecords.summary(item)))));
        summary.failedChangeSets().forEach(set -> found
                .add(new Ranked(Severity.CHANGE_SET_FAILED, 0, () -> Finding.of(name, ChangeSetRecords.set(set)))));
        summary.untriedItems().forEach(item -> found.add(new Ranked(Severity.ITEM_NOT_APPLIED,
                -item.states().notApplied(), () -> Finding.of(name, AdoptionRecords.summary(item)))));
        summary.locks().forEach(lock -> found
                .add(new Ranked(Severity.LOCK_HELD, 0, () -> Finding.of(CoordinationRecords.summary(lock)))));
        summary.tokens().forEach(token -> found
                .add(new Ranked(Severity.TOKEN, 0, () -> Finding.of(name, OverviewController.token(token)))));
        summary.failingStores().forEach(one -> found.add(new Ranked(Severity.STORE, 0, () -> Finding.of(name, one))));
        Stream.ofNullable(summary.git())
                .forEach(
                        one -> found.add(new Ranked(Severity.GIT, 0, () -> Finding.of(name, GitRecords.failure(one)))));
        return found;
    }
}
