package dev.roster.api.cluster;

/**
 * Whether a listing includes what a member knows.
 *
 * @param member its id
 * @param status the result of asking it
 */
public record MemberResponse(String member, Status status) {

    /** The result of asking a member. */
    public enum Status {
        /** The listing includes what it knows. */
        RESPONDED,
        /** It is unreachable, or did not respond in time. */
        NO_RESPONSE
    }
}
