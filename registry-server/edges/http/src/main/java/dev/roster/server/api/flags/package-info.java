/** Feature flags over HTTP: their administration, and OpenFeature's remote evaluation protocol. */
@NullMarked
package dev.roster.server.api.flags;

import org.jspecify.annotations.NullMarked;
