package dev.roster.server.store;

import dev.roster.server.store.StoreException.InvalidCommandException;

/**
 * A single version number for the formats of commands, images, keys and values. Each release that adds formats takes
 * the next number, and reads all earlier ones. A program that does not know the {@linkplain Store#agreeOn agreed}
 * version can neither join the cluster nor open its data.
 *
 * @param number 1 or more
 */
public record DataVersion(int number) implements Comparable<DataVersion> {

    /** That of an empty store, and of data that names no version. */
    public static final DataVersion FIRST = new DataVersion(1);

    /** The newest of the previous release. A member accepts writes only from this version on. */
    public static final DataVersion PREVIOUS = new DataVersion(7);

    /** That of this release. The package {@code migration} lists its formats. */
    public static final DataVersion NEWEST = new DataVersion(8);

    public DataVersion {
        if (number < 1) {
            throw new InvalidCommandException("data version", number, "1 or more");
        }
    }

    /** Returns whether this version is newer than another, whose programs cannot read all of its data. */
    public boolean isAfter(DataVersion other) {
        return number > other.number;
    }

    @Override
    public int compareTo(DataVersion other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
