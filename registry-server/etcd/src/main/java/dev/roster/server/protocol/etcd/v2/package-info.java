/**
 * Version 2 of etcd's API as etcd 3.4 serves it, and the probe paths of etcd 3.6. The rules of the keys are in
 * {@code kv.etcd2}; members, users and roles are those that version 3 shows.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v2;

import org.jspecify.annotations.NullMarked;
