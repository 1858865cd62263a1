/** Feature flags and segments: their sentences, lists, forms and switches. */
@NullMarked
package dev.roster.console.flags;

import org.jspecify.annotations.NullMarked;
