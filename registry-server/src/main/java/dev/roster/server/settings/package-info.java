/**
 * What an operator sets: the properties under {@code roster.*} and the data directory. Each protocol has its own
 * properties, which {@link dev.roster.server.settings.ProtocolProperties} joins. Features never read settings.
 */
@NullMarked
package dev.roster.server.settings;

import org.jspecify.annotations.NullMarked;
