/** Temporary log levels: the tab of an application that lists and sets them. */
@NullMarked
package dev.roster.console.loglevels;

import org.jspecify.annotations.NullMarked;
