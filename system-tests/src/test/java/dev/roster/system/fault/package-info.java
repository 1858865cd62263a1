/**
 * The store of real processes that are killed, stopped and cut off, and a judge of what its clients were told.
 *
 * <h2>Tests</h2>
 *
 * <p>They run {@code StoreProcess}, the store without the server around it, so that a process starts in a second.
 * <ul>
 * <li>{@code MemberKillsIT}. Tier: faults. Does: kills a member on its own with SIGKILL under load. By default: 3
 *     kills. Longer: {@code -Droster.fault.rounds=200}.
 * <li>{@code LeaderKillsIT}. Tier: faults. Does: kills the leader of three. By default: 2 kills. Longer:
 *     {@code -Droster.fault.leader-kills=50}.
 * <li>{@code ChangeSetKillsIT}. Tier: long. Does: kills the leader while it publishes a change set of 200 items. By
 *     default: 2 kills. Longer: {@code -Droster.fault.change-set-kills=100}.
 * <li>{@code FaultsIT}. Tier: faults. Does: injects all the faults below in random order. By default: 20 s. Longer:
 *     {@code -Droster.fault.seconds=3600}.
 * <li>{@code DamageIT}. Tier: faults. Does: changes a byte of snapshots, log, mark or votes. By default: one of each
 *     kind; snapshots only in the long tier. Longer: {@code -Droster.fault.damages=20}.
 * <li>{@code FullDiskIT}. Tier: long. Does: fills the leader's disk, a file system of 256 MiB; skipped where none can
 *     be mounted. By default: once. Longer: {@code -Droster.fault.full-disks=20}.
 * </ul>
 *
 * <h2>Faults</h2>
 *
 * <p>Each lasts some seconds. Then it is undone, and a write must succeed.
 * <ul>
 * <li>{@code KILL_…}: SIGKILL of one member, the leader, two, all
 * <li>{@code STOP_…}: SIGSTOP of one, the leader, two: connections stay, and the process does not know that time has
 *     passed
 * <li>{@code CUT_LEADER}, {@code CUT_FOLLOWER}, {@code CUT_ALL}: one member, or each, is cut off from all others
 * <li>{@code CUT_PAIR}: two members are cut off from each other, the third reaches both
 * <li>{@code DEAF_LEADER}, {@code MUTE_LEADER}, {@code CUT_ONE_WAY}: messages pass in one direction only
 * <li>{@code SLOW_LEADER}, {@code SLOW_ALL}: messages take 5 to 405 ms
 * <li>{@code WIPE_ONE}: a member loses its data while it is stopped
 * <li>{@code DAMAGE_ONE}: a byte in any file of a member changes; if it refuses to start, its data is removed, as an
 *     operator would do
 * <li>{@code REPLACE_ONE}: a member is removed for good, and an empty one of the same name is added and given a vote
 * <li>{@code MOVE_LEADER}: the leader hands over to another member
 * </ul>
 *
 * <p>Members reach each other through the test's links, by names in a hosts file per process
 * ({@code jdk.net.hosts.file}). Held-back data arrives later or is lost with its connection. Clients bypass the links,
 * so a partitioned leader is still asked for reads and must not serve stale data.
 */
@NullMarked
package dev.roster.system.fault;

import org.jspecify.annotations.NullMarked;
