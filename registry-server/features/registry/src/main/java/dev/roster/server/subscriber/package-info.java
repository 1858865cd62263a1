/**
 * Tracks the subscribers of services and the revisions that they have acknowledged, across all members.
 *
 * <p>Offers {@link dev.roster.server.subscriber.Subscribers}, where a member registers its streams, and
 * {@link dev.roster.server.subscriber.ClusterSubscribers}, which queries all members. It is a separate package because
 * it joins the registry with the cluster, on which features must not depend. Independent of HTTP.
 *
 * <p>{@link dev.roster.server.subscriber.CrashDetector} uses the same streams to notice that an instance has crashed.
 *
 * <p>Acknowledgements stay in the memory of the member that serves the stream and are queried on demand. Storing them
 * would cost a write per change and subscriber, and they are useless without the stream, which is lost with the member
 * anyway.
 */
@NullMarked
package dev.roster.server.subscriber;

import org.jspecify.annotations.NullMarked;
