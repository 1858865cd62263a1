/** The meta service and the config service of Apollo 2, and the open API of its portal. */
@NullMarked
package dev.roster.server.protocol.apollo;

import org.jspecify.annotations.NullMarked;
