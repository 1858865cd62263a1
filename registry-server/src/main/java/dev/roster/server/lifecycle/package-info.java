/**
 * A member's life: the checks before its start, its readiness, and how it leaves and rejoins the cluster.
 *
 * <h2>Scaling with the Helm chart</h2>
 *
 * <p>Kubernetes stops surplus pods at once, and a release need not have an admin password. So before scaling down, a
 * job runs {@code shrink} on the member port with the members' certificate. That needs no new credential. It starts only
 * if all remaining members are reachable voters.
 *
 * <p>New members join by themselves, and are ready only once they vote. Kubernetes would never restart a single server
 * for pods that wait for it, so with {@code roster.cluster.joins-by-itself} its member port is open from the start.
 * When others join, it rewraps the data keys with the shared master key.
 *
 * <p>A removed member records that in its data directory. It stays out in the same pod, but sets its data aside and
 * joins again in a new one ({@code roster.deployment.pod-uid}). Letting Kubernetes delete such volumes would delete all
 * of them on a scale to 0.
 *
 * <p>A release of an earlier chart must be upgraded before it grows. Doing both at once would need a job with rights in
 * Kubernetes.
 */
@NullMarked
package dev.roster.server.lifecycle;

import org.jspecify.annotations.NullMarked;
