package dev.roster.server.federation;

/**
 * The other end of a link. Two data centers that follow each other have two links.
 *
 * @param name of the other data center
 * @param isFollower whether it follows this one, and is not followed by it
 */
record Partner(String name, boolean isFollower) {
    static Partner followed(String name) {
        return new Partner(name, false);
    }

    static Partner follower(String name) {
        return new Partner(name, true);
    }

    /** Returns its role, as used in keys and metrics. */
    String role() {
        return isFollower ? "follower" : "followed";
    }

    @Override
    public String toString() {
        return (isFollower ? "from" : "to") + " data center " + name;
    }
}
