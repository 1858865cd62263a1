package dev.roster.server.api.overview;

import dev.roster.api.overview.ApplicationStatus;
import dev.roster.api.overview.ExpiringToken;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.rollout.ChangeRegression;
import dev.roster.server.api.wire.AdoptionRecords;
import dev.roster.server.api.wire.ChangeSetRecords;
import dev.roster.server.api.wire.CoordinationRecords;
import dev.roster.server.api.wire.GitRecords;
import dev.roster.server.api.wire.GrayRecords;
import dev.roster.server.api.wire.HealthRecords;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.overview.NamespaceApplications;
import dev.roster.server.overview.NamespaceSummaries;
import dev.roster.server.overview.NamespaceSummary;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.cause.Incident;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokenExpiries;
import dev.roster.server.subscriber.SubscriberCounts;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What needs attention in a namespace, and what is under way. */
@RestController
final class OverviewController {
    /** Maximum entries per list; equals the limit of open change sets. */
    private static final int MAX_LIMIT = 200;

    private final NamespaceSummaries situations;
    private final SubscriberCounts followers;
    private final GrayReleases grayReleases;
    private final GrayWarnings grayWarnings;
    private final ReadFence fence;
    private final ActivityRecords activity;
    private final ProgressRecords progress;

    OverviewController(NamespaceSummaries situations, SubscriberCounts followers, GrayReleases grayReleases,
            GrayWarnings grayWarnings, ReadFence fence, ActivityRecords activity, ProgressRecords progress) {
        this.progress = progress;
        this.activity = activity;
        this.situations = situations;
        this.followers = followers;
        this.grayReleases = grayReleases;
        this.grayWarnings = grayWarnings;
        this.fence = fence;
    }

    /** Not CPU-heavy: every page of the console requests it, and must not wait behind an import. */
    @GetMapping("/api/v1/namespaces/{namespace}/overview")
    @RequiresRole(Role.READER)
    ResponseEntity<Overview> get(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String owner, @RequestParam(defaultValue = "20") int limit,
            @RequestParam(required = false) @Nullable String application, ReadOptions options) {
        InvalidArgumentException.checkRange("limit", limit, 0, MAX_LIMIT);
        NamespaceName where = new NamespaceName(namespace);
        long revision = fence.await(options.linearizable(), options.minRevision());
        NamespaceSummary all = situations.of(caller, where);
        NamespaceSummary shown = owner == null ? all : all.of(owner);
        ApplicationStatus status = null;
        if (application != null) {
            NamespaceApplications applications = situations.applications(caller, where, shown);
            status = applications.statusOf(ActivityController.applicationName(application).value()).orElse(null);
            shown = applications.summaryOf(application);
        }
        List<ServiceHealth> services = shown.servicesInNeed();
        Map<ServiceName, Integer> streams = followers
                .count(caller, where, first(services, limit, one -> one.key().name())).streams();
        ActivityRecords.Writer writer = activity.writer(caller, true);
        Overview overview = new Overview(where.value(), revision, counts(shown, shown.items().size()),
                first(services, limit, one -> HealthRecords.service(one, streams.getOrDefault(one.key().name(), 0))),
                first(shown.failedItems(), limit, AdoptionRecords::summary),
                Stream.concat(shown.failedChangeSets().stream(), shown.waitingChangeSets().stream()).limit(limit)
                        .map(ChangeSetRecords::set).toList(),
                shown.approvals(),
                first(shown.grayReleases(), limit,
                        one -> GrayRecords.release(caller, grayReleases.trial(one), grayWarnings, null,
                                List.of(), null)),
                first(shown.locks(), limit, CoordinationRecords::summary),
                first(shown.maintenance(), limit, one -> Objects.requireNonNull(RegistryRecords.maintenance(one))),
                HealthRecords.counts(all.owners()), first(shown.ineffectiveItems(), limit, AdoptionRecords::summary),
                first(shown.regressions(), limit, OverviewController::regression),
                first(shown.failing(), limit, one -> writer.failure(new Incident(one, List.of()))),
                first(shown.rollbacks(), limit, one -> one), status,
                first(shown.tokens(), limit, OverviewController::token),
                first(shown.failingStores(), limit, one -> one),
                shown.git() == null ? null : GitRecords.failure(shown.git()),
                Findings.of(Stream.of(Map.entry(where, shown)), writer, limit),
                progress.of(caller, List.of(Map.entry(where, shown)), isShown(owner, application, shown), limit));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(overview);
    }

    private static Predicate<String> isShown(@Nullable String owner, @Nullable String application,
            NamespaceSummary shown) {
        return service -> (application == null || application.equals(service)) && (owner == null
                || shown.services().stream().anyMatch(one -> one.key().name().value().equals(service)));
    }

    static OverviewCounts counts(NamespaceSummary shown, int items) {
        return new OverviewCounts(shown.services().size(), shown.servicesInNeed().size(),
                shown.services().stream().mapToInt(ServiceHealth::instances).sum(),
                shown.services().stream().mapToInt(ServiceHealth::healthy).sum(), items,
                shown.failedItems().size(), shown.failedChangeSets().size(), shown.waitingChangeSets().size(),
                shown.grayReleases().size(), shown.locks().size(), shown.emergencies().size(),
                shown.maintenance().size(), shown.ineffectiveItems().size(), shown.untriedItems().size(),
                shown.otherRegressions().size(), shown.failing().size(), shown.rollbacks().size(),
                shown.tokens().size(), shown.failingStores().size(), shown.git() == null ? 0 : 1, shown.explained(),
                shown.canaries().size());
    }

    static ChangeRegression regression(Regression one) {
        return new ChangeRegression(one.item().name().value(), one.version(), one.service().value(), one.at(),
                one.evidence(), one.undone(), one.notUndoneBecause(), one.atStart());
    }

    static ExpiringToken token(TokenExpiries.Expiry expiry) {
        return new ExpiringToken(expiry.application(), expiry.at(), expiry.lastUsed());
    }

    private static <T, R> List<R> first(List<T> all, int limit, Function<T, R> record) {
        return all.stream().limit(limit).map(record).toList();
    }
}
