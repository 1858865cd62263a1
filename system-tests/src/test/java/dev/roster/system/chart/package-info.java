/**
 * The Helm chart, rendered by the Helm library itself against a make-believe Kubernetes API and then read as the objects that
 * it would create. Knows the chart and nothing of the server's code.
 *
 * <h2>Tests on the test bed</h2>
 *
 * <p>The bed has no link to the machine's network, and ends with the test's JVM. Its DNS caches responses for 5 s,
 * including negative ones. Containers have a read-only root; a pod without a user id gets a random one and group 0, as
 * on OpenShift. A failed test keeps the pods' logs and {@code events.log}.
 * <ul>
 * <li>{@code PodFaultsIT}: leaves a pod without a DNS name for a minute; lets a follower's node vanish, then restarts
 *     the leader; lets the leader's node vanish; starts a member before its own name resolves. Expects: no connection
 *     of a member to itself, no process that hangs after a failed start, and the limits of {@code PodSoakIT}.
 * <li>{@code PodSoakIT}: runs two starter applications and writers under drains, vanished nodes, Pending pods, restarts
 *     of all members, and 3 → 5 → 3 members. Expects: no acknowledged write and no live instance is lost; no gap in
 *     writes over 5 s while a majority runs; each new pod is ready within 15 s of listening.
 * <li>{@code SampleChartIT}: installs the samples' chart with the API server's tokens; rolls both applications under
 *     load, first to a wrong service account; replaces a token; kills a container while Roster is down. Expects: no
 *     failed request in the rollout; other accounts and audiences are denied; the kill does fail requests, and the
 *     container restarts from its last good copy.
 * <li>{@code HelmReleaseIT}: by Helm alone: installs with a wrong image, upgrades to a wrong setting and then to right
 *     values; breaks one member, rolls back and upgrades; upgrades from the last release, then to a random user id.
 *     Expects: pods are admitted as {@code restricted}; {@code helm test} succeeds; the majority keeps its pods; no
 *     acknowledged write, secret or key is lost.
 * <li>{@code ReplicaScalingIT}: enables read replicas, scales them, and lets the node of one vanish. Expects: exactly the
 *     running ones are listed; they have all writes and secrets; scaling restarts no voter.
 * <li>{@code ScalingIT}: upgrades from the last release, and changes the number of members by {@code helm upgrade} and
 *     {@code helm rollback}. Expects: exactly these members vote; no acknowledged write or secret is lost.
 * </ul>
 *
 * <p>These system properties change a run:
 * <ul>
 * <li>{@code roster.server.jar}. Default: the server of this build. Effect: runs another server, such as a release.
 * <li>{@code roster.soak.seconds}. Default: one round of all faults. Effect: {@code 1800} continues for half an hour.
 * <li>{@code roster.soak.seed}. Default: random, and printed. Effect: repeats the faults.
 * <li>{@code roster.soak.faults}. Default: all. Effect: the faults of a round, such as {@code VANISH,RESTART_ALL}.
 * <li>{@code roster.soak.ttl-seconds}. Default: 30, as in the starter. Effect: the TTL of the instances.
 * <li>{@code roster.soak.service-only}. Default: {@code false}: applications know the Service and the names of three
 *     members. Effect: {@code true}: they know only the Service.
 * </ul>
 */
@NullMarked
package dev.roster.system.chart;

import org.jspecify.annotations.NullMarked;
