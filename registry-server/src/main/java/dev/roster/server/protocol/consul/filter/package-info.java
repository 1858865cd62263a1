/** Consul's filter expressions, applied to the records of which answers are made. Knows nothing of HTTP or of the registry. */
@NullMarked
package dev.roster.server.protocol.consul.filter;

import org.jspecify.annotations.NullMarked;
