/**
 * Live export of the audit log to a JSON lines file and a syslog receiver. Each member exports the requests that it
 * handled.
 *
 * <p>{@link dev.roster.server.audit.sink.AuditAppenders} passes each entry to every
 * {@link dev.roster.server.audit.sink.AuditAppender}. An appender has its own thread and bounded queue, so no request
 * waits for a receiver; a {@link dev.roster.server.audit.sink.Transport} delivers the lines. The durable log is in
 * {@code security.audit}.
 */
@NullMarked
package dev.roster.server.audit.sink;

import org.jspecify.annotations.NullMarked;
