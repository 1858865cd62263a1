package dev.roster.server.security;

/** What an operation may still write when the store or the disk is nearly full. Each operation declares its own. */
public enum WritePriority {
    ORDINARY,
    /** It stops or undoes a change, moves traffic, or is how an application frees space. */
    INCIDENT,
    /** It switches a flag. */
    KILL_SWITCH,
    /** It signs someone in, or gives or withdraws access. */
    ACCESS,
    /** It is how an admin frees space. */
    MAKING_ROOM
}
