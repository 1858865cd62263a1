/**
 * Changing items of configuration: the editor, rollback, deletion and undeletion, and the ways by which a change goes live.
 *
 * Nothing is published that was not shown as a difference to the current version. All that was typed travels with the forms, so
 * it outlives a refusal, somebody who was faster, and the session. Must not know: how change sets are reviewed, or how gray
 * releases go on after they began.
 */
@NullMarked
package dev.roster.console.editor;

import org.jspecify.annotations.NullMarked;
