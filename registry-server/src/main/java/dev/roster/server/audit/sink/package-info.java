/**
 * The audit log as it leaves the member while things happen: to a file of JSON lines, and to a receiver of syslog. Each member tells
 * what it was asked itself.
 *
 * <p>{@link dev.roster.server.audit.sink.AuditAppenders} takes entries and gives each {@link dev.roster.server.audit.sink.AuditAppender} its copy. An
 * outlet has a thread and a bounded queue of its own, so that nobody waits for a receiver; a
 * {@link dev.roster.server.audit.sink.Transport} knows how the lines get there. What is kept for good is in {@code security.audit}.
 */
@NullMarked
package dev.roster.server.audit.sink;

import org.jspecify.annotations.NullMarked;
