package dev.roster.server.admission;

/** The revision that this member's replica has reached. Never blocks. Thread-safe. */
@FunctionalInterface
public interface RevisionSource {

    /** Returns the revision, 0 for an empty store. */
    long current();
}
