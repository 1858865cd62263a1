/**
 * Clients of etcd, as they are, against Roster. A real etcd beside it decides what is right; where Roster differs on purpose, a
 * test says so, and so does the package {@code protocol.etcd.v3}.
 *
 * <h2>Tests beside etcd 3.4.23</h2>
 * <ul>
 * <li>{@code Etcdctl…IT}, {@code EveryCommandIT}. Shows: Every command of {@code etcdctl} that asks a server prints the
 *     same, but for ids, times and the intended differences. More than the build runs:
 *     {@code -Droster.etcd.checks=true} adds {@code check perf} and {@code check datascale}.
 * <li>{@code GatewayIT}. Shows: The JSON is the same, letter by letter.
 * <li>{@code RandomSequenceIT}. Shows: 3,000 random requests with transactions, leases, watches and compaction get the
 *     same responses and events, with revisions mapped. More than the build runs:
 *     {@code -Droster.etcd.operations=10000}, and likewise {@code sequences} and {@code seed}.
 * <li>{@code IntendedDifferencesIT}. Shows: What each of the two answers where they differ about ranges, transactions
 *     and long keys.
 * <li>{@code JetcdIT}. Shows: jetcd 0.8.7 works with three members. When the leader is killed, no acknowledged write is
 *     missing, and no event is lost or doubled. More than the build runs: {@code -Droster.cluster.rounds=10}.
 * </ul>
 *
 * <p>{@code EtcdctlV2IT} runs the commands of {@code etcdctl} against etcd 3.4.23 and Roster and compares the output.
 * {@code RandomV2IT} sends both the same random requests, with TTLs and watches, and compares status, index and JSON of
 * every response and event. The build runs 1,500 operations;
 * {@code -Droster.etcd.operations=10000 -Droster.etcd.seed=2} runs a longer sequence.
 */
@NullMarked
package dev.roster.system.etcd;

import org.jspecify.annotations.NullMarked;
