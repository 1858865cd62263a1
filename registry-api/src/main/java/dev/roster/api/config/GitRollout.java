package dev.roster.api.config;

/**
 * A change in the repository that the default plan has not put into effect for all clients.
 *
 * @param version that of its gray release
 * @param running false if that was rolled back or aborted
 */
public record GitRollout(String item, long version, boolean running) {}
