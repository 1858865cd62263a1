package dev.roster.server.protocol;

/** How the audit log records ordinary writes. */
public enum AuditDetail {
    /** A caller's first write of a kind gets an entry; a periodic entry counts the rest. */
    SUMMARY,
    /** Each write gets an entry, stored in the same transaction. */
    EVERY
}
