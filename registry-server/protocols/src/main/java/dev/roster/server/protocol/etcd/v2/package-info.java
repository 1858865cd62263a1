/**
 * Version 2 of etcd's API, and the probe paths, over HTTP as etcd 3.4 serves them. The rules of the keys are in
 * {@code kv.etcd2}; members, users and roles are those that version 3 shows.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v2;

import org.jspecify.annotations.NullMarked;
