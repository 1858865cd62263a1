package dev.roster.server.overview;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import org.jspecify.annotations.Nullable;

/**
 * A namespace in the list of all, limited to what one caller may read.
 *
 * @param summary has only the items that a client reports on
 * @param items how many items it has
 * @param rules null if the caller may read no items
 */
public record NamespaceHealth(NamespaceName name, NamespaceSummary summary, int items, @Nullable ReviewRules rules) {}
