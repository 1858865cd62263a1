package dev.roster.api.config;

import java.util.List;

/**
 * The items of a namespace with their adoption by applications. The counts cover the items that match the query,
 * regardless of status.
 *
 * @param revision the store revision that this shows
 * @param items in the order that was asked for
 * @param failed how many items some application could not apply
 * @param changing how many items are being delivered to applications
 * @param applied how many items are applied by all applications that watch them
 * @param unused how many items no application watches
 * @param labels the 20 most frequent labels
 * @param complete false if the namespace has more than 20,000 items: further ones are not examined
 */
public record AdoptionOverview(long revision, List<AdoptionSummary> items, int failed, int changing, int applied,
        int unused, List<LabelCount> labels, boolean complete) {
    public AdoptionOverview {
        items = List.copyOf(items);
        labels = List.copyOf(labels);
    }
}
