/** The search and the overview of a namespace, over HTTP. */
@NullMarked
package dev.roster.server.api.overview;

import org.jspecify.annotations.NullMarked;
