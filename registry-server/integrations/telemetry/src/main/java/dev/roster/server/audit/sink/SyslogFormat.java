package dev.roster.server.audit.sink;

import dev.roster.server.security.AuditLog;
import dev.roster.server.security.audit.AuditEntry;
import java.nio.charset.StandardCharsets;

/**
 * Formats RFC 5424 messages: the host is the member's name, the message id is the action, and the text is the entry as
 * JSON.
 *
 * @param facility 0 to 23, by which receivers sort messages
 */
record SyslogFormat(int facility) {
    private static final int WARNING = 4;
    private static final int NOTICE = 5;
    private static final int MAX_ID_CHARACTERS = 32;

    /** Returns the message; a denied or failed action has severity warning. */
    byte[] message(AuditLine line) {
        AuditEntry entry = line.entry();
        int severity = entry.outcome().equals(AuditLog.DONE) ? NOTICE : WARNING;
        String action = entry.action();
        return "<%d>1 %s %s roster - %s - %s".formatted(facility * 8 + severity, entry.at(), entry.member(),
                action.length() > MAX_ID_CHARACTERS ? action.substring(0, MAX_ID_CHARACTERS) : action, line.json())
                .getBytes(StandardCharsets.US_ASCII);
    }
}
