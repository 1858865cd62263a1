/** The endpoints of temporary log levels. */
@NullMarked
package dev.roster.server.api.loglevel;

import org.jspecify.annotations.NullMarked;
