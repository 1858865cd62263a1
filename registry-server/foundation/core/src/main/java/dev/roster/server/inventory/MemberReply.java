package dev.roster.server.inventory;

/** Whether a listing includes what a member knows. */
public record MemberReply(String member, Status status) {

    /** The result of asking a member. */
    public enum Status {
        RESPONDED, NO_RESPONSE
    }
}
