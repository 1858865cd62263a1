package dev.roster.server.capacity;

/** A caller who handles an incident, and the kind of write that is counted. */
record Account(String caller, Tier tier) {

    String usedUp() {
        return caller + " has used up a caller's share of the reserve";
    }
}
