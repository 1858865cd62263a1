/** The timeline of a namespace or an application, its chart of requests, and the undo of what it lists. */
@NullMarked
package dev.roster.console.activity;

import org.jspecify.annotations.NullMarked;
