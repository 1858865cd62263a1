/**
 * Validation of documents beyond their syntax: against an application's property metadata and against JSON Schemas.
 *
 * <p>The entry points are {@link dev.roster.server.config.check.ApplicationMetadatas},
 * {@link dev.roster.server.config.check.MetadataSupply},
 * {@link dev.roster.server.config.check.ItemSchemas} and {@link dev.roster.server.config.check.DocumentChecks}, which
 * validates documents before publication. Independent of versions and HTTP.
 *
 * <p>Editors upload metadata; applications supply it. An application's token is trusted less, so the two are stored
 * apart, and supplied metadata neither overrides uploaded metadata nor rejects a document unless an admin says so. Most
 * supplied files are Spring's own and the same in every application, so each is stored once by its hash. That sharing
 * ends at the namespace, since asking for a hash reveals whether a file exists. The manifest comes first and only files
 * that one names are stored, so a file is deleted with the last manifest that names it, without a cleanup job.
 *
 * <p>Store keys: {@code config/metadata/<namespace>/<application>} holds an application's uploaded metadata,
 * {@code config/forecasts/<namespace>/<application>/<hash>} a forecast of its instances,
 * {@code config/supplied/<namespace>/builds/<application>} its manifests,
 * {@code config/supplied/<namespace>/files/<hash>} a supplied file, and {@code config/schema/<namespace>/<item>} an
 * item's schema. {@code config/supplied-guard} orders the writes of supplied metadata. Descriptions, which only
 * {@link dev.roster.server.config.check.CatalogReader} reads, are at {@code <key of a file>/descriptions} and
 * {@code config/metadata-descriptions/<namespace>/<application>}.
 */
@NullMarked
package dev.roster.server.config.check;

import org.jspecify.annotations.NullMarked;
