/** Other data centers over HTTP: how the links are, and the changes that followers ask for. */
@NullMarked
package dev.roster.server.api.federation;

import org.jspecify.annotations.NullMarked;
