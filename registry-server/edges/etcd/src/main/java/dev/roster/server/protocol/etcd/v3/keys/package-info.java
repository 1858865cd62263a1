/**
 * The services of etcd v3 that have to do with keys: KV, Watch, Lease, Lock and Election. They translate between messages and the feature
 * {@code kv}, which checks rights and limits, and know neither gRPC's calls nor HTTP.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3.keys;

import org.jspecify.annotations.NullMarked;
