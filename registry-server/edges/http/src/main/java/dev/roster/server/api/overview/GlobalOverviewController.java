package dev.roster.server.api.overview;

import dev.roster.api.overview.Finding;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.server.api.wire.AdoptionRecords;
import dev.roster.server.api.wire.ChangeSetRecords;
import dev.roster.server.api.wire.CoordinationRecords;
import dev.roster.server.api.wire.GitRecords;
import dev.roster.server.api.wire.HealthRecords;
import dev.roster.server.api.wire.SpaceRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.overview.NamespaceApplications;
import dev.roster.server.overview.NamespaceHealth;
import dev.roster.server.overview.NamespaceSummaries;
import dev.roster.server.overview.NamespaceSummary;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What needs attention in all namespaces, and their counts. Calls no other member. */
@RestController
final class GlobalOverviewController {
    private static final int MAX_NAMESPACES = 1000;
    private static final int MAX_FINDINGS = 200;
    private static final int MAX_APPLICATIONS = 200;
    private static final int MAX_NAME = 63;
    private static final int LARGEST_USERS = 3;

    /** Sorting is stable, so equal ones stay in the order of their names. */
    private static final Comparator<NamespaceStatus> WORST_FIRST = Comparator
            .comparingInt((NamespaceStatus one) -> one.servicesDown() + one.counts().failingServices())
            .thenComparingInt(one -> one.counts().attention()).thenComparingInt(one -> one.counts().emergencies())
            .thenComparingInt(one -> one.counts().underWay()).reversed();

    /** Worst first. Failures come before the lesser issues of services, which can be many. */
    private enum Severity {
        REQUESTS_FAIL, SERVICE_DOWN, REGRESSION, ROLLBACK, STORE, GIT, ITEM_FAILED, CHANGE_SET_FAILED, TOKEN, SERVICE_WARNING, ITEM_NOT_APPLIED, LOCK_HELD
    }

    /** A finding whose record is created only if it is listed; {@code rank} orders those of one severity. */
    private record Ranked(Severity severity, int rank, Supplier<Finding> finding) {}

    private final NamespaceSummaries summaries;
    private final Namespaces namespaces;
    private final SpaceCensus census;
    private final ReadFence fence;
    private final ActivityRecords activity;

    GlobalOverviewController(NamespaceSummaries summaries, Namespaces namespaces, SpaceCensus census, ReadFence fence,
            ActivityRecords activity) {
        this.activity = activity;
        this.census = census;
        this.summaries = summaries;
        this.namespaces = namespaces;
        this.fence = fence;
    }

    @GetMapping("/api/v1/overview")
    @RequiresRole(value = Role.READER, anywhere = true)
    @Heavy
    ResponseEntity<GlobalOverview> get(Caller caller, @RequestParam(defaultValue = "") String contains,
            @RequestParam(defaultValue = "need") String order, @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "100") int limit, @RequestParam(defaultValue = "50") int findings,
            @RequestParam(defaultValue = "0") int applications,
            @RequestParam(defaultValue = "") String applicationContains,
            @RequestParam(defaultValue = "0") int applicationOffset, ReadOptions options) {
        if (contains.length() > MAX_NAME) {
            throw new InvalidArgumentException("contains", contains, "at most " + MAX_NAME + " characters");
        }
        if (!order.equals("need") && !order.equals("name")) {
            throw new InvalidArgumentException("order", order, "need or name");
        }
        InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
        InvalidArgumentException.checkRange("limit", limit, 0, MAX_NAMESPACES);
        InvalidArgumentException.checkRange("findings", findings, 0, MAX_FINDINGS);
        InvalidArgumentException.checkRange("applications", applications, 0, MAX_APPLICATIONS);
        InvalidArgumentException.checkRange("applicationOffset", applicationOffset, 0, Integer.MAX_VALUE);
        long revision = fence.await(options.linearizable(), options.minRevision());

        List<NamespaceHealth> all = summaries.ofAll(caller, namespaces.list(caller).names(), contains);
        List<NamespaceStatus> statuses = all.stream().map(GlobalOverviewController::status).toList();
        Stream<NamespaceStatus> ordered = order.equals("name")
                ? statuses.stream()
                : statuses.stream().sorted(WORST_FIRST);
        ActivityRecords.Writer writer = activity.writer(caller, true);
        GlobalOverview overview = new GlobalOverview(revision, all.size(),
                (int) statuses.stream().filter(one -> one.counts().attention() > 0).count(), sums(statuses),
                all.stream().flatMap(one -> findings(one, writer).stream())
                        .sorted(Comparator.comparing(Ranked::severity).thenComparingInt(Ranked::rank)).limit(findings)
                        .map(one -> one.finding().get()).toList(),
                ordered.skip(offset).limit(limit).toList(),
                census.warning().map(report -> SpaceRecords.space(report.visibleTo(caller, LARGEST_USERS)))
                        .orElse(null),
                applications == 0
                        ? null
                        : NamespaceApplications.list(
                                all.stream().map(one -> summaries.applications(caller, one.name(), one.summary()))
                                        .toList(),
                                applicationContains.toLowerCase(Locale.ROOT), applicationOffset, applications));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(overview);
    }

    private static NamespaceStatus status(NamespaceHealth namespace) {
        ReviewRules rules = namespace.rules();
        return new NamespaceStatus(namespace.name().value(),
                OverviewController.counts(namespace.summary(), namespace.items()),
                (int) namespace.summary().servicesInNeed().stream().filter(ServiceHealth::isDown).count(),
                rules == null ? null : Integer.valueOf(rules.reviewRequired() ? rules.approvals() : 0));
    }

    private static HealthIssue issue(ServiceHealth inNeed) {
        return Objects.requireNonNull(inNeed.concern());
    }

    private static List<Ranked> findings(NamespaceHealth namespace, ActivityRecords.Writer writer) {
        String name = namespace.name().value();
        NamespaceSummary summary = namespace.summary();
        List<Ranked> found = new ArrayList<>();
        summary.servicesInNeed().forEach(service -> found.add(new Ranked(
                service.isDown() ? Severity.SERVICE_DOWN : Severity.SERVICE_WARNING,
                issue(service).kind().compareTo(HealthIssue.Kind.DOWN),
                () -> Finding.of(name, service.key().name().value(), HealthRecords.concern(service.concern()))
                        .withOriginalName(service.originalName()))));
        summary.failing().forEach(one -> found.add(new Ranked(Severity.REQUESTS_FAIL, (int) -one.rate().percent(),
                () -> Finding.of(name, writer.failure(one),
                        summary.regressions().stream().map(OverviewController::regression).toList()))));
        summary.rollbacks().forEach(one -> found.add(new Ranked(Severity.ROLLBACK, 0, () -> Finding.of(name, one))));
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

    private static OverviewCounts sums(List<NamespaceStatus> all) {
        ToIntFunction<ToIntFunction<OverviewCounts>> sum = count -> all.stream().map(NamespaceStatus::counts)
                .mapToInt(count).sum();
        return new OverviewCounts(sum.applyAsInt(OverviewCounts::services),
                sum.applyAsInt(OverviewCounts::servicesInNeed), sum.applyAsInt(OverviewCounts::instances),
                sum.applyAsInt(OverviewCounts::healthyInstances), sum.applyAsInt(OverviewCounts::items),
                sum.applyAsInt(OverviewCounts::failedItems), sum.applyAsInt(OverviewCounts::failedChangeSets),
                sum.applyAsInt(OverviewCounts::waitingChangeSets), sum.applyAsInt(OverviewCounts::grayReleases),
                sum.applyAsInt(OverviewCounts::longHeldLocks), sum.applyAsInt(OverviewCounts::emergencies),
                sum.applyAsInt(OverviewCounts::hostsInMaintenance), sum.applyAsInt(OverviewCounts::ineffectiveItems),
                sum.applyAsInt(OverviewCounts::untriedItems), sum.applyAsInt(OverviewCounts::regressions),
                sum.applyAsInt(OverviewCounts::failingServices), sum.applyAsInt(OverviewCounts::rollbacks),
                sum.applyAsInt(OverviewCounts::expiringTokens), sum.applyAsInt(OverviewCounts::failingStores),
                sum.applyAsInt(OverviewCounts::failingGitSources));
    }
}
