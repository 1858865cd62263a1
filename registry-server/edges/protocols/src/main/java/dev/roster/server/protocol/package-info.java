/**
 * What the foreign protocols share. Each has a subpackage and runs every call through its
 * {@link dev.roster.server.protocol.CallPipeline}. This package knows no message, feature or transport.
 *
 * <h2>Writing a protocol</h2>
 *
 * <p>{@code ProtocolFeatureConfiguration} provides a protocol's configuration class with its properties,
 * {@code SharedSettings} and the features. {@code Ports.url} is the address to advertise. Choose each call's
 * {@code Operation} by what it does:
 * <ul>
 * <li>reads: {@code read}
 * <li>writes, as applications do all day: {@code write}; {@code unaudited} for heartbeats
 * <li>administers, or destroys much: {@code audited}, with {@code needs(Role.ADMIN)} if it is for admins
 * <li>waits for a change, or streams: {@code lasting()}. Cancel the call when its client goes ({@code onClose}), and
 *     send only while {@code isWritable} or {@code isReady}. Call {@code markUrgent} on a stream of heartbeats
 * <li>asks a feature that waits for the store: {@code blocking()}
 * <li>needs no credentials: {@code open()}
 * </ul>
 *
 * <p>The port counts requests and responses. Count whatever else you keep for a client with {@code Peer.hold}. A
 * protocol that is neither HTTP nor gRPC brings {@code Frames} in its {@code Routes}. Copy ZooKeeper if its clients
 * have credentials, and DNS if they have none.
 *
 * <p>A protocol with services adds its name to the conditions of {@code ForeignRegistryConfiguration}, and uses these:
 * <ul>
 * <li>make key, endpoint, traits and origin of what a client said: {@code ForeignRegistration};
 *     {@code ForeignRegistration.shown} gives it back, for any instance
 * <li>register, depending on what is there: {@code ServiceCatalog.merge}; {@code amend} changes a registration and
 *     keeps its lease
 * <li>read: {@code RegistryIndex.current}; {@code linearizable} before a write is answered with "not found"
 * <li>find an instance by the protocol's own id: an alias in its {@code Origin}, and {@code RegistrySnapshot.withAlias}
 * <li>wait for a change: {@code RegistryIndex.changeOf} with the snapshot that was read; then read again
 * </ul>
 *
 * <h2>Anonymous clients</h2>
 *
 * <p>They are denied unless the operator sets an anonymous role, which is meant for the time of a migration. It is
 * never admin and reads no secrets, and wrong credentials never fall back to it. Nothing is open by default, because
 * names and addresses of services are what an intruder looks for first. Acting as a named user was rejected: that user
 * must exist before the first start, and later grants to it would silently open more to the network.
 */
@NullMarked
package dev.roster.server.protocol;

import org.jspecify.annotations.NullMarked;
