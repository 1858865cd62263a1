/**
 * The audit log.
 *
 * Purpose: shows who did what, tells whether the chain is intact, and exports entries. Must not know: how anything is changed.
 */
@NullMarked
package dev.roster.console.audit;

import org.jspecify.annotations.NullMarked;
