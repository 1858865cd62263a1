/**
 * Federation of data centers: a cluster follows namespaces of others, and lets others follow its own.
 * {@code ChangeExport} serves changes, {@code Link} fetches and stores copies; {@code Failover} turns these into
 * instances, and {@code Promotion} into change sets. {@code LinkWatch} tracks link state. Only the leader writes.
 *
 * <p>Keys below {@code federation/}, all of data version 5; namespaces are named as they are here:
 *
 * <ul>
 *   <li>{@code from/<data center>/position}: the replication position. Every write of copies compares and writes it;
 *   <li>{@code from/<data center>/instance/<namespace>/<service>!<id>}: the copy of a healthy instance;
 *   <li>{@code from/<data center>/declared/<namespace>/<service>!<id>}: its long tags and metadata, if it has any.
 *       Older members do not read these keys;
 *   <li>{@code from/<data center>/item/<namespace>/<name>}: the copy of an item, with its secrets masked;
 *   <li>{@code from/<data center>/arrival/<namespace>/<name>}: the copy has changed or gone, and awaits a decision;
 *   <li>{@code failover/<namespace>/<service>}: the service has failover instances, from which data center and since
 *       when;
 *   <li>{@code link/<followed or follower>/<data center>}: whether the link works, and since when.
 * </ul>
 */
@NullMarked
package dev.roster.server.federation;

import org.jspecify.annotations.NullMarked;
