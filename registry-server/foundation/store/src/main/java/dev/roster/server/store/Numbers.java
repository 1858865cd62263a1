package dev.roster.server.store;

/** Gives out the numbers that clients hold on to: versions, ids and ETags. None is used twice, even if its record has been lost. */
public final class Numbers {
    private Numbers() {}

    /** Returns the number that follows one, or follows 0 for a new record. */
    public static long after(ReadView view, long last) {
        return Math.max(last, floor(view)) + 1;
    }

    /** Returns the number that all new ones are above. */
    public static long floor(ReadView view) {
        return RestoreMark.read(view).versionFloor();
    }

    /** Returns the condition that the floor has not moved. */
    public static Compare unchanged(ReadView view) {
        return Compare.unchanged(view, RestoreMark.KEY);
    }
}
