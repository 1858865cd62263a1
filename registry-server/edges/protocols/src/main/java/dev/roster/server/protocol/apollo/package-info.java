/**
 * The meta service and the config service of Apollo 2, and the open API of its portal.
 *
 * <p>Endpoints, names and access keys are in docs/reference/apollo.md.
 */
@NullMarked
package dev.roster.server.protocol.apollo;

import org.jspecify.annotations.NullMarked;
