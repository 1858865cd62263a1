package dev.roster.server.api.overview;

import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.server.api.wire.SpaceRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.environment.Environment;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.overview.NamespaceApplications;
import dev.roster.server.overview.NamespaceHealth;
import dev.roster.server.overview.NamespaceSummaries;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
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

    private final NamespaceSummaries summaries;
    private final Environments environments;
    private final SpaceCensus census;
    private final ReadFence fence;
    private final ActivityRecords activity;
    private final ReviewTasks tasks;
    private final ProgressRecords progress;

    GlobalOverviewController(NamespaceSummaries summaries, Environments environments, SpaceCensus census,
            ReadFence fence,
            ActivityRecords activity, ChangeSets sets, Emergencies emergencies, ProgressRecords progress) {
        this.progress = progress;
        this.tasks = new ReviewTasks(sets, emergencies);
        this.activity = activity;
        this.census = census;
        this.summaries = summaries;
        this.environments = environments;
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
        if (!Set.of("need", "name", "environment").contains(order)) {
            throw new InvalidArgumentException("order", order, "need, name or environment");
        }
        InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
        InvalidArgumentException.checkRange("limit", limit, 0, MAX_NAMESPACES);
        InvalidArgumentException.checkRange("findings", findings, 0, MAX_FINDINGS);
        InvalidArgumentException.checkRange("applications", applications, 0, MAX_APPLICATIONS);
        InvalidArgumentException.checkRange("applicationOffset", applicationOffset, 0, Integer.MAX_VALUE);
        long revision = fence.await(options.linearizable(), options.minRevision());

        List<Environment> records = environments.list(caller, false);
        List<NamespaceHealth> all = summaries.ofAll(caller, records.stream().map(Environment::name).toList(), contains);
        List<NamespaceStatus> statuses = all.stream().map(GlobalOverviewController::status).toList();
        Map<String, Integer> orders = records.stream()
                .collect(Collectors.toMap(one -> one.name().value(), Environment::order));
        Comparator<NamespaceStatus> inOrder = Comparator.comparingInt(one -> orders.getOrDefault(one.name(), 0));
        Stream<NamespaceStatus> ordered = order.equals("name")
                ? statuses.stream()
                : statuses.stream().sorted(order.equals("need") ? WORST_FIRST.thenComparing(inOrder) : inOrder);
        ActivityRecords.Writer writer = activity.writer(caller, true);
        GlobalOverview overview = new GlobalOverview(revision, all.size(),
                (int) statuses.stream().filter(one -> one.counts().attention() > 0).count(), sums(statuses),
                Findings.of(all.stream().map(one -> Map.entry(one.name(), one.summary())), writer, findings),
                ordered.skip(offset).limit(limit).toList(),
                progress.of(caller, all.stream().map(one -> Map.entry(one.name(), one.summary())).toList(), _ -> true,
                        findings),
                census.warning().map(report -> SpaceRecords.space(report.visibleTo(caller, LARGEST_USERS)))
                        .orElse(null),
                applications == 0
                        ? null
                        : NamespaceApplications.list(
                                all.stream().map(one -> summaries.applications(caller, one.name(), one.summary()))
                                        .toList(),
                                applicationContains.toLowerCase(Locale.ROOT), applicationOffset, applications),
                tasks.of(caller, all));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(overview);
    }

    private static NamespaceStatus status(NamespaceHealth namespace) {
        ReviewRules rules = namespace.rules();
        return new NamespaceStatus(namespace.name().value(),
                OverviewController.counts(namespace.summary(), namespace.items()),
                (int) namespace.summary().servicesInNeed().stream().filter(ServiceHealth::isDown).count(),
                rules == null ? null : Integer.valueOf(rules.reviewRequired() ? rules.approvals() : 0));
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
                sum.applyAsInt(OverviewCounts::failingGitSources), sum.applyAsInt(OverviewCounts::explained),
                sum.applyAsInt(OverviewCounts::canaries));
    }
}
