package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which services of a namespace need attention, and why.
 *
 * @param namespace the namespace
 * @param revision the store revision that this shows
 * @param total how many services match the query
 * @param before how many of them are on earlier pages
 * @param services those of this page
 * @param needs how many would be shown for each need, regardless of that filter; those without any are left out
 * @param owners how many would be shown for each owner, regardless of that filter
 * @param similar up to five names similar to the search text, when nothing contains it
 * @param unheardMembers members that did not respond, whose subscribers are unknown
 * @param nextCursor position of the next page, null on the last one
 */
public record ServiceReport(String namespace, long revision, int total, int before, List<ServiceHealth> services,
        List<NeedCount> needs, ValueCounts owners, List<String> similar, List<String> unheardMembers,
        @Nullable String nextCursor) {
    public ServiceReport {
        services = List.copyOf(services);
        needs = List.copyOf(needs);
        similar = List.copyOf(similar);
        unheardMembers = List.copyOf(unheardMembers);
    }

    /**
     * The number of services at one level of need.
     *
     * @param need the level
     * @param services how many
     */
    public record NeedCount(ServiceNeed need, int services) {}

    /** Returns the number of services at a level of need. */
    public int count(ServiceNeed need) {
        return needs.stream().filter(one -> one.need() == need).mapToInt(NeedCount::services).findFirst().orElse(0);
    }
}
