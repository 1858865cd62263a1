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
 *
 * <p>An application's metadata is visible only to callers who may read the item of its name; others get only the
 * findings that block publishing. Supplied metadata applies in the application's namespace, and not to the items of
 * another application identity such as {@code orders-api}. Names are compared by Spring Boot's relaxed binding.
 *
 * <h2>Property descriptions</h2>
 *
 * <p>Every validation reads the metadata. Descriptions, default values and hints are a compressed record of their own,
 * which only {@code GET …/known-properties} reads.
 * <ul>
 * <li>supplied. Key: {@code config/supplied/<namespace>/files/<hash>/descriptions}. Lifetime: written with the file,
 *     and deleted with it by one range. If it is absent, the next manifest is asked for the file again.
 * <li>uploaded. Key: {@code config/metadata-descriptions/<namespace>/<application>}. Lifetime: written in the upload's
 *     transaction. It counts only at the revision of the upload, so it is ignored if an earlier release has replaced or
 *     deleted that.
 * </ul>
 *
 * <p>A record has at most 512 KiB as stored; beyond that, its texts are dropped. Supplied descriptions are stored only
 * while half of the quota is free, so they cannot displace what validation needs. One request inflates at most 8 MiB of
 * them. A response that lacks any says {@code complete: false}.
 *
 * <p>Spring's metadata does not list the constants of enums. The starter reads them from class files and supplies them
 * as one more metadata file, whose hints are named by type.
 *
 * <p>Rejected alternatives: Storing the files as they are takes ten times the space.
 *
 * <p>Descriptions that an earlier release has orphaned stay until the same file or application is
 * written or deleted again. Metadata that was uploaded earlier has no descriptions until it is uploaded again.
 *
 * <h2>Forecasts</h2>
 *
 * <p>The starter sends a forecast after its metadata, and then every four to five minutes.
 * <ul>
 * <li>Where is it stored? Compressed, under {@code config/forecasts/<namespace>/<application>/<hash>}.
 * <li>What does it cost? Instances that agree share one record, which is written at most every 5 minutes.
 * <li>When does it end? It counts for 15 minutes after its last write. The next write of any forecast deletes expired
 *     ones.
 * <li>How much? 5,000 names each; the newest 8 of an application; 8 MiB in a namespace, 32 MiB in all.
 * <li>What if instances disagree? The forecast of that property is unknown.
 * <li>Who sees it? Readers of both the checked item and the application's own item.
 * </ul>
 *
 * <p>Rejected alternatives: In the delivery report it would be sent every minute, and kept once for each instance. With
 * a lease it would count like an instance in self-preservation.
 *
 * <p>Every application reads its own byte code some seconds after it is ready. Items of
 * other namespaces get no forecast. An instance that sends none, or whose forecast is not among the newest 8, is
 * assumed to behave like the others.
 */
@NullMarked
package dev.roster.server.config.check;

import org.jspecify.annotations.NullMarked;
