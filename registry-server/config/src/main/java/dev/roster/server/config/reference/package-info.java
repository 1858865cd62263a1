/** References to secrets in external stores. */
@NullMarked
package dev.roster.server.config.reference;

import org.jspecify.annotations.NullMarked;
