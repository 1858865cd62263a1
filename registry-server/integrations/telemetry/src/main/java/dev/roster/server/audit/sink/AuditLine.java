package dev.roster.server.audit.sink;

import dev.roster.server.security.audit.AuditEntry;

/**
 * An entry queued for sending.
 *
 * @param entry the entry
 * @param json the same as one JSON object in ASCII, without a line break
 */
record AuditLine(AuditEntry entry, String json) {}
