package dev.roster.api.security;

/**
 * One change in an audit record.
 *
 * @param what the name of what changed
 * @param before a short description of its previous state
 * @param after its new state
 */
public record AuditRecordChange(String what, String before, String after) {}
