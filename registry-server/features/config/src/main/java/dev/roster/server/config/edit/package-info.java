/**
 * The one editor of YAML, JSON and properties. It leaves all other text as it is, and is independent of items and versions.
 *
 * <p>{@link dev.roster.server.config.edit.PropertyEdits} edits single properties. {@link dev.roster.server.config.edit.SettingsText}
 * copies settings from another text, and {@link dev.roster.server.config.edit.DocumentMerge} merges two changes of a common base.
 * An editor for each syntax only proposes texts. Spring Boot loads each, and a text counts only if exactly the intended properties
 * have changed and the keys have the intended order. That is checked for each set of activation conditions, together with which of
 * them wins, so it holds for every combination of profiles.
 *
 * <p>{@link dev.roster.server.config.edit.DraftMerge} marks what that merge would drop,
 * {@link dev.roster.server.config.edit.ValueReplacement} replaces within values, and
 * {@link dev.roster.server.config.edit.TreeEdits} edits flag sets, which their own reader checks.
 *
 * <p>A value from an alias or merge key is overridden where it is used, but cannot be deleted there, and an inherited
 * list cannot be changed. Deleting a list element is rejected if a later one is a secret, which is encrypted for its
 * index. A comment directly after {@code #---} is rejected, because it would join two documents.
 */
@NullMarked
package dev.roster.server.config.edit;

import org.jspecify.annotations.NullMarked;
