/**
 * Validation of documents beyond their syntax: against an application's property metadata and against JSON Schemas.
 *
 * <p>The entry points are {@link dev.roster.server.config.check.ApplicationMetadatas},
 * {@link dev.roster.server.config.check.ItemSchemas} and {@link dev.roster.server.config.check.DocumentChecks}, which
 * validates documents before publication. Independent of versions and HTTP.
 *
 * <p>Store keys: {@code config/metadata/<namespace>/<application>} holds an application's property metadata,
 * {@code config/schema/<namespace>/<item>} an item's schema.
 */
@NullMarked
package dev.roster.server.config.check;

import org.jspecify.annotations.NullMarked;
