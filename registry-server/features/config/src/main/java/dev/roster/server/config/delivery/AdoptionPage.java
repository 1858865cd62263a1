package dev.roster.server.config.delivery;

import dev.roster.server.config.delivery.ItemAdoption.Status;
import java.util.List;
import java.util.Map;

/**
 * A page of a namespace's items with their adoption.
 *
 * @param revision the store revision that this shows
 * @param items in the order that was asked for
 * @param counts item counts by status, for the query without its status filter
 * @param labels the most frequent labels of these, and how many have each
 * @param complete false if the namespace has more than {@value ItemAdoptions#MAX_ITEMS} items; the rest are ignored
 */
public record AdoptionPage(long revision, List<ItemAdoption> items, Map<Status, Integer> counts, List<LabelUse> labels,
        boolean complete) {
    public AdoptionPage {
        items = List.copyOf(items);
        counts = Map.copyOf(counts);
        labels = List.copyOf(labels);
    }

    /**
     * A label.
     *
     * @param key its key
     * @param value its value
     * @param items how many items have it
     */
    public record LabelUse(String key, String value, int items) {}

    /** Returns the number of matching items with a status. */
    public int count(Status status) {
        return counts.getOrDefault(status, 0);
    }
}
