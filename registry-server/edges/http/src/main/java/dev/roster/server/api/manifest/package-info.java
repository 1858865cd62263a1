/** The endpoints behind {@code bin/roster apply} and {@code export}. */
@NullMarked
package dev.roster.server.api.manifest;

import org.jspecify.annotations.NullMarked;
