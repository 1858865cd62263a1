package dev.roster.server.protocol;

/** How much the audit log tells of ordinary writes. */
public enum AuditDetail {
    /** A caller's first write of a kind has an entry; then one entry now and then counts the rest. */
    SUMMARY,
    /** Each has an entry, which is stored with it. */
    EVERY
}
