/**
 * The history of decisions about change sets and canaries, whose own records hold only their last state. Versions and gray releases are
 * histories already.
 */
@NullMarked
package dev.roster.server.history;

import org.jspecify.annotations.NullMarked;
