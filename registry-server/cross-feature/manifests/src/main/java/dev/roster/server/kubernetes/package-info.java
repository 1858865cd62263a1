/**
 * The reports of Kubernetes controllers. The server itself never calls a cluster for them.
 *
 * <p>Reports are stored, so that the start of an outage survives restarts. An unchanged report only renews a lease,
 * which is not a write.
 */
@NullMarked
package dev.roster.server.kubernetes;

import org.jspecify.annotations.NullMarked;
