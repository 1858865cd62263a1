/**
 * What {@link dev.roster.server.store.DataVersion#NEWEST} changes in stored records, and how older records are converted.
 * A conversion works on bytes and uses no class of a feature, so that it keeps its meaning when the feature changes.
 */
@NullMarked
package dev.roster.server.migration;

import org.jspecify.annotations.NullMarked;
