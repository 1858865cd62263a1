package dev.roster.api.overview;

import java.util.List;

/**
 * A page of the applications of all namespaces.
 *
 * @param total how many names match the query
 * @param offset how many of them are on earlier pages
 * @param statuses for each name, the worst first, one for each of at most 20 namespaces that have it
 */
public record ApplicationListing(int total, int offset, List<ApplicationStatus> statuses) {

    public ApplicationListing {
        statuses = List.copyOf(statuses);
    }
}
