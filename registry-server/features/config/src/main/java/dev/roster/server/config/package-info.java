/**
 * Configuration items: named documents, each with a version history.
 *
 * <p>The API layers use {@link dev.roster.server.config.ConfigReleases} and
 * {@link dev.roster.server.config.NamespaceRules}; code that reads several features at one revision uses
 * {@link dev.roster.server.config.ConfigView} and {@link dev.roster.server.config.ConfigChanges}. Independent of HTTP
 * and services, and interprets documents no further than {@code config.format} validates them.
 *
 * <p>Every write passes {@link dev.roster.server.config.WriteRules}.
 *
 * <p>Store keys (a change writes all of its keys in one transaction):
 * <ul>
 * <li>{@code config/head/<namespace>/<item>}: the current version without its content, while the item exists
 * <li>{@code config/deleted/<namespace>/<item>}: the deletion's entry, while the item is deleted; the next publication
 * continues its numbering
 * <li>{@code config/version/<namespace>/<item>/<number, 16 hexadecimal digits>}: one version with its content;
 * immutable, except that key rotation re-encrypts its secrets
 * <li>{@code config/staged/<namespace>/<item>}: the last version staged by a gray release, without content, so that its
 * number is not reused
 * <li>{@code config/first/<namespace>/<item>}: the first version without its content, if a restore or a removal made its number higher
 * than 1
 * <li>{@code config/flag-stops/<namespace>/<item>}: the {@link dev.roster.server.config.FlagStops} of a flag set
 * <li>{@code config/git/overrides/<namespace>}: see {@link dev.roster.server.config.GitOverrides}
 * <li>{@code config/gray/<namespace>/<item>}: see {@link dev.roster.server.config.GrayMark}
 * <li>{@code config/details/<namespace>/<item>}: labels, owner and description; survives the item's deletion, until
 * {@link dev.roster.server.config.DeletedItems} removes it
 * <li>{@code config/specific/<namespace>/<item>}: environment-specific properties, see package {@code promotion}
 * <li>{@code config/history/<namespace>}: the history retention policy, if set
 * <li>{@code config/unreviewed/<namespace>/<item>/<number>}: marks an emergency publication until it is reviewed; then
 * {@code config/reviewed/…}, as long as the version is kept
 * <li>{@code config/rules/<namespace>}: the review rules, if set
 * </ul>
 * Values are records of {@link dev.roster.server.store.ValueWriter}, version 1: number, action, format, hash of the
 * content, version restored by a rollback, comment, time, author; and in {@code version} keys the content.
 *
 * <p>Limits: see {@link dev.roster.server.config.ItemName} for names, {@link dev.roster.server.config.Publication} for
 * documents and comments, and {@link dev.roster.server.config.HistoryPolicies.HistoryPolicy} for versions per item.
 */
@NullMarked
package dev.roster.server.config;

import org.jspecify.annotations.NullMarked;
