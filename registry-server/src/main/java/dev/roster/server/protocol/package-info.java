/**
 * What the protocols of other systems share. Each has a package below this one, and takes every call through its
 * {@link dev.roster.server.protocol.CallPipeline}: who calls, their share, the audit log, metrics.
 *
 * <p>Must know no protocol's messages, no feature and no transport.
 */
@NullMarked
package dev.roster.server.protocol;

import org.jspecify.annotations.NullMarked;
