/** Other data centers: how the links to them are, and what passes over a link. */
@NullMarked
package dev.roster.api.federation;

import org.jspecify.annotations.NullMarked;
