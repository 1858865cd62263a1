/**
 * Clients of etcd, as they are, against Roster. A real etcd beside it decides what is right; where Roster differs on purpose, a
 * test says so, and so does docs/reference/etcd.md.
 */
@NullMarked
package dev.roster.system.etcd;

import org.jspecify.annotations.NullMarked;
