/**
 * Pages that read configuration: items with their clients and history, what an application ends up with, and how environments
 * differ. They also keep what belongs to an item beside its versions: details, schema and Spring metadata. They publish nothing
 * and never ask for a secret.
 */
@NullMarked
package dev.roster.console.catalog;

import org.jspecify.annotations.NullMarked;
