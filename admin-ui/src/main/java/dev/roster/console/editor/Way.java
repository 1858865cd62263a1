package dev.roster.console.editor;

/** How a change goes live, in the order in which pages offer it. */
enum Way {
    /** At once, for everybody. */
    PUBLISH,
    /** By a change set that others approve. */
    REVIEW,
    /** By a change set that is published at a time, after review where that is required. */
    SCHEDULE,
    /** By a gray release, after review where that is required. */
    GRAY,
    /** Not yet: it stays in an open change set. */
    DRAFT
}
