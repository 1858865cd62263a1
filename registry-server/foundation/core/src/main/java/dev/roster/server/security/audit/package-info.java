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
 *   <li>{@code audit/pending/<milliseconds since 1970>-<serial number>}: an entry that is not in the chain yet
 *   <li>{@code audit/entry/<number>}: an entry of the chain, with its hash and the one before; numbers begin at 1
 *   <li>{@code audit/head}: number and hash of the last one
 *   <li>{@code audit/anchor}: number and hash of the last one that was dropped, if any
 * </ul> Numbers and times are 16 hexadecimal digits. Values are records of {@link dev.roster.server.store.ValueWriter},
 * version 1.
 *
 * <h2>Design</h2>
 *
 * <p>Twice a second the leader chains pending entries, up to 200 per transaction, conditional on the head. Until then,
 * an attacker with write access to the store could remove an entry unnoticed. Afterwards that changes all later hashes,
 * which an externally recorded hash reveals. Old entries are dropped a tenth at a time, and an entry in the chain
 * records the last dropped hash, so retention can be told from truncation.
 *
 * <p>A chain per member would give no global order, and leave the ends of removed members unguarded. A chain per
 * namespace would still have contention. A log file alone can be edited on its machine.
 *
 * <p>Actions keep their released names. New detail goes into the target, which every release stores as free text.
 */
@NullMarked
package dev.roster.server.security.audit;

import org.jspecify.annotations.NullMarked;
