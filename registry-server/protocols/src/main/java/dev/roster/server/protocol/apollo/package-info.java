/** The meta service and the config service of Apollo 2, as its clients call them. It only reads. */
@NullMarked
package dev.roster.server.protocol.apollo;

import org.jspecify.annotations.NullMarked;
