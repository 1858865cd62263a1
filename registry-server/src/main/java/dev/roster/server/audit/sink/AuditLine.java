package dev.roster.server.audit.sink;

import dev.roster.server.security.audit.AuditEntry;

/**
 * An entry on its way.
 *
 * @param entry what is told
 * @param json the same as one JSON object in ASCII, without a line break
 */
record AuditLine(AuditEntry entry, String json) {}
