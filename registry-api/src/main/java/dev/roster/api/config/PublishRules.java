package dev.roster.api.config;

/**
 * The publishing policy of a namespace.
 *
 * @param reviewRequired whether changes are only published from a change set that was approved
 * @param approvals how many approvals a review needs, 1 to 5
 * @param ownApproval whether the authors of a change set may approve it
 * @param number 0 for the defaults, incremented on each update
 */
public record PublishRules(boolean reviewRequired, int approvals, boolean ownApproval, long number) {}
