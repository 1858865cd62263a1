package dev.roster.api.overview;

/**
 * The counts of a namespace, limited to what the caller may read and to the requested owner.
 *
 * @param services all services
 * @param servicesInNeed services that need attention
 * @param instances all instances
 * @param healthyInstances instances that take traffic
 * @param items all items, up to 20,000
 * @param failedItems items that a client could not apply
 * @param failedChangeSets change sets that were not published at their time
 * @param waitingChangeSets other change sets that are in review, approved or scheduled
 * @param grayReleases gray releases that run or are paused
 * @param longHeldLocks locks that are held for long while others wait
 * @param emergencies versions that were published without review and still wait for one
 * @param hostsInMaintenance hosts in maintenance, regardless of the owner filter
 * @param ineffectiveItems items without errors of which a client reports a property that is not known to be in effect
 * @param untriedItems those of them for which a client waits for a restart, or overrides a property that the version
 *     changed
 * @param regressions publications after which requests began to fail, except those of the failing services
 * @param failingServices services whose requests fail
 * @param rollbacks rollouts that the analysis has rolled back within a day, or whose selected instances are all gone
 * @param expiringTokens applications that use a token that is about to expire
 * @param failingStores secret stores from which references cannot be refreshed
 * @param failingGitSources namespaces that are not in sync with their Git branch
 * @param explained the failing services, services in need and rollbacks that are part of the finding about another service
 * @param canaries canaries that run or are paused
 */
public record OverviewCounts(int services, int servicesInNeed, int instances, int healthyInstances, int items,
        int failedItems, int failedChangeSets, int waitingChangeSets, int grayReleases, int longHeldLocks,
        int emergencies, int hostsInMaintenance, int ineffectiveItems, int untriedItems, int regressions,
        int failingServices, int rollbacks, int expiringTokens, int failingStores, int failingGitSources,
        int explained, int canaries) {

    /** Returns how many {@linkplain Finding findings} need attention. */
    public int attention() {
        return servicesInNeed + failedItems + untriedItems + failedChangeSets + longHeldLocks + regressions
                + failingServices + rollbacks + expiringTokens + failingStores + failingGitSources - explained;
    }

    /** Returns how many change sets and rollouts are in progress. */
    public int underWay() {
        return waitingChangeSets + grayReleases + canaries;
    }
}
