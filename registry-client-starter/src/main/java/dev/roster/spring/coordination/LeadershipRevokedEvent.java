package dev.roster.spring.coordination;

/**
 * Published when the application is no longer the leader. Unless it has resigned, another candidate may already lead;
 * compare fencing tokens where the work of two leaders must not overlap.
 *
 * @param election name of the election
 * @param fencingToken the token of the leadership that has ended
 * @param resigned whether the application gave it up, on request or at shutdown; otherwise it was lost
 */
public record LeadershipRevokedEvent(String election, long fencingToken, boolean resigned) {}
