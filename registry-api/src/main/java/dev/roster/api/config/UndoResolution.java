package dev.roster.api.config;

/** What an undo does with its conflicts; on the wire in lower case. */
public enum UndoResolution {
    /** Leaves those properties and items as they are. */
    KEEP,
    /** Overwrites later edits, and leaves other conflicts as they are. */
    OVERWRITE
}
