/**
 * Edits single properties in YAML, JSON and properties, and leaves all other text as it is.
 *
 * <p>The entry point is {@link dev.roster.server.config.edit.PropertyEdits}. An editor for each syntax proposes new
 * texts, and the first that Spring Boot reads as intended is taken. Stateless, and independent of items and versions.
 *
 * <p>A value from an alias or merge key is overridden where it is used, but cannot be deleted there, and an inherited
 * list cannot be changed. Deleting a list element is rejected if a later one is a secret, which is encrypted for its
 * index. A comment directly after {@code #---} is rejected, because it would join two documents.
 */
@NullMarked
package dev.roster.server.config.edit;

import org.jspecify.annotations.NullMarked;
