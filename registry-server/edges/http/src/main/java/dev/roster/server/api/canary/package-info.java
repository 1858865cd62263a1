/** The HTTP API of call statistics and canaries. */
@NullMarked
package dev.roster.server.api.canary;

import org.jspecify.annotations.NullMarked;
