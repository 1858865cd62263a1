package dev.roster.server.store;

import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.StoreException.InvalidCommandException;

/**
 * Which forms of commands, images, keys and values there are, as one number. Each release that adds forms has the next one, and
 * reads all that came before. Members {@linkplain Store#agreeOn agree} on one when something of it is to be written for the first time,
 * see {@link RaiseDataVersion}. Until then an older program can go on with the data.
 *
 * @param number 1 or more
 */
public record DataVersion(int number) implements Comparable<DataVersion> {

    /** What Roster 0.1.0 reads, whose first servers tell nobody what they know: whoever says nothing knows this one. */
    public static final DataVersion FIRST = new DataVersion(1);

    /** Came with grants: roles in namespaces, groups, applications that call by themselves, and the audit log that names them. */
    public static final DataVersion GRANTS = new DataVersion(2);

    /** Came with keys: grants of the kind {@code kv}, in tokens too; quotas of keys; and leases of more than a day. */
    public static final DataVersion KEYS = new DataVersion(3);

    /** Came with the clients of Eureka and Consul: the origin of an instance, Consul's keys, and namespaces that follow Git. */
    public static final DataVersion ORIGINS = new DataVersion(4);

    /** Came with other data centers: what is copied from them, the instances that stand in for them, and the state of the links. */
    public static final DataVersion FEDERATION = new DataVersion(5);

    /** What this program knows. */
    public static final DataVersion NEWEST = FEDERATION;

    public DataVersion {
        if (number < 1) {
            throw new InvalidCommandException("data version", number, "1 or more");
        }
    }

    /** Tells whether this version came later than another, so that who knows only the other can't read all of it. */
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
