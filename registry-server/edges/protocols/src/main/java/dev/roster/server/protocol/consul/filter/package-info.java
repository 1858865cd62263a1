/** Consul's filter expressions, applied to response records. Independent of HTTP and the registry. */
@NullMarked
package dev.roster.server.protocol.consul.filter;

import org.jspecify.annotations.NullMarked;
