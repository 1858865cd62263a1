package dev.roster.api.config;

/**
 * How many clients are in each {@link ClientState}. Each client without errors counts once.
 *
 * @param needsRestart clients that wait for a restart
 * @param overridden clients in which another source overrides a property
 * @param unknown clients that cannot tell whether a changed property is in effect
 * @param loaded clients that have loaded the version and do not report on properties
 * @param notUsed clients in which nothing reads a changed property
 * @param inEffect clients that started with the version, or in which all changes are in effect
 */
public record ClientStates(int needsRestart, int overridden, int unknown, int loaded, int notUsed, int inEffect) {}
