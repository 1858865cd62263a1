/**
 * The replicated audit log: a hash chain of entries.
 *
 * <p>Offers {@link dev.roster.server.security.audit.AuditedStore}, which stores a change together with its entry;
 * {@link dev.roster.server.security.audit.AuditQueue} for entries without a store change;
 * {@link dev.roster.server.security.audit.AuditSealer}, which builds the chain; and
 * {@link dev.roster.server.security.audit.AuditTrail}, which reads and verifies it. Knows no HTTP, and nothing of what
 * is changed beyond what was noted in {@link dev.roster.server.security.AuditContext}.
 *
 * <p>An entry is first stored under a key of its own, so that no two changes contend; shortly afterwards the leader
 * appends pending entries to the chain in revision order.
 *
 * <p>Keys:
 *
 * <ul>
 *   <li>{@code audit/pending/<milliseconds since 1970>-<random>}: an entry that is not in the chain yet
 *   <li>{@code audit/entry/<number>}: an entry of the chain, with its hash and the one before; numbers begin at 1
 *   <li>{@code audit/head}: number and hash of the last one
 *   <li>{@code audit/anchor}: number and hash of the last one that was dropped, if any
 * </ul> Numbers and times are 16 hexadecimal digits. Values are records of {@link dev.roster.server.store.ValueWriter},
 * version 1.
 */
@NullMarked
package dev.roster.server.security.audit;

import org.jspecify.annotations.NullMarked;
