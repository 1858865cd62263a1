/**
 * Promotes properties and items from one environment to another by creating a change set there.
 *
 * <p>The API layer uses {@link dev.roster.server.config.promotion.Promotions} and
 * {@link dev.roster.server.config.specific.SpecificProperties}. Secrets stay ciphertext while documents are edited;
 * only {@link dev.roster.server.config.promotion.SecretTransfer} sees plaintext.
 *
 * <h2>Design</h2>
 *
 * <p>A promotion only creates a change set in the target namespace. It has no record, status or review of its own.
 * <ul>
 * <li>Which item gets a property? Of the source's item and the item that sets it in the target, the one with higher
 *     precedence. A list moves as a whole, because Spring takes it from one document.
 * <li>Did it work? The server resolves the target with the drafts. It rejects the promotion unless exactly the selected
 *     properties change.
 * <li>Is it what the user saw? The request names the store revision of the comparison. If an item involved, or its
 *     marks, changed after that on either side, the response is 409. Later changes in the target meet the drafts' base
 *     versions.
 * <li>Which secrets move? Only those that are selected by name, or by an option. The rule is
 *     {@link dev.roster.server.config.CopyGuard}, which copies of namespaces and federation use too.
 * <li>How? They stay ciphertext during all edits and in every response. Only the last step decrypts those that
 *     move, for callers who may read the source's. They are compared only for callers who may read both sides.
 * </ul>
 *
 * <p>Stored. {@code config/specific/<namespace>/<item>} holds the names of an item's environment-specific properties:
 * version 1, then a list of at most 200 texts. The key stays when the list is emptied, so that its revision shows the
 * change. A mark on either side counts. Exports list the names as {@code environmentSpecific} in {@code .roster.yml}.
 *
 * <p>Rejected alternatives: Marks in comments would change the document, and JSON has none. Marks for a whole namespace
 * would let one team hide another's differences.
 *
 * <p>Imports, copies and Git replace whole documents and ignore marks. Changing a mark needs no review, since it
 * changes no configuration.
 */
@NullMarked
package dev.roster.server.config.promotion;

import org.jspecify.annotations.NullMarked;
