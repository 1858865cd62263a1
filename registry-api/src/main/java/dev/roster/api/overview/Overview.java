package dev.roster.api.overview;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.GitFailure;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.registry.HostMaintenance;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ValueCounts;
import dev.roster.api.rollout.ChangeRegression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What needs attention in a namespace, and what is under way. Each list is cut to the limit that was asked for.
 *
 * @param namespace the namespace
 * @param revision the minimum store revision that this reflects
 * @param counts how many there are of everything, listed or not
 * @param services those that need attention, the worst first
 * @param items those that a client could not apply, the worst first
 * @param changeSets those that were not published at their time, then those that are in review, approved or scheduled
 * @param approvals how many approvals end a review in this namespace; 0 for callers who may read no items
 * @param grayReleases those that run or are paused, by item
 * @param locks those that were claimed over 15 minutes ago by their holder while others wait, the oldest first
 * @param maintenance hosts in maintenance, by host
 * @param owners how much needs attention per owner, regardless of the owner filter
 * @param ineffectiveItems items without errors of which a client reports a property that is not known to be in effect,
 *     first the {@link OverviewCounts#untriedItems}
 * @param regressions publications after which requests began to fail, the newest first
 * @param failures services whose requests fail, the worst first
 * @param rollbacks rollouts that the analysis has rolled back within a day, and running gray releases whose selected
 *     instances are all gone
 * @param application the one that was asked for; null if none was, or if the namespace has nothing of it
 * @param tokens those that are in use and about to expire, the next first
 * @param stores secret stores that fail, the oldest failure first
 * @param gitFailure why the namespace is not in sync with its Git branch; null if it is or has none, or if an owner or
 *     application was asked for
 * @param findings what needs attention, the worst first, with one finding for each incident
 * @param inProgress rollouts and temporary log levels
 */
public record Overview(String namespace, long revision, OverviewCounts counts, List<ServiceHealth> services,
        List<AdoptionSummary> items, List<ChangeSet> changeSets, int approvals, List<GrayRelease> grayReleases,
        List<ClaimSummary> locks, List<HostMaintenance> maintenance, ValueCounts owners,
        @Nullable List<AdoptionSummary> ineffectiveItems, @Nullable List<ChangeRegression> regressions,
        @Nullable List<RequestFailure> failures, @Nullable List<RolloutEvent> rollbacks,
        @Nullable ApplicationStatus application, @Nullable List<ExpiringToken> tokens,
        @Nullable List<FailingStore> stores, @Nullable GitFailure gitFailure,
        @Nullable List<Finding> findings, @Nullable InProgress inProgress) {
    public Overview {
        services = List.copyOf(services);
        items = List.copyOf(items);
        changeSets = List.copyOf(changeSets);
        grayReleases = List.copyOf(grayReleases);
        locks = List.copyOf(locks);
        maintenance = List.copyOf(maintenance);
        ineffectiveItems = ineffectiveItems == null ? null : List.copyOf(ineffectiveItems);
        regressions = regressions == null ? null : List.copyOf(regressions);
        failures = failures == null ? null : List.copyOf(failures);
        rollbacks = rollbacks == null ? null : List.copyOf(rollbacks);
        tokens = tokens == null ? null : List.copyOf(tokens);
        stores = stores == null ? null : List.copyOf(stores);
    }
}
