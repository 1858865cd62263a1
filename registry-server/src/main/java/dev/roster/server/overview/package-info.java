/** Joins what the features know for people who look at all of it: the search, what needs attention, what has changed. It only reads. */
@NullMarked
package dev.roster.server.overview;

import org.jspecify.annotations.NullMarked;
