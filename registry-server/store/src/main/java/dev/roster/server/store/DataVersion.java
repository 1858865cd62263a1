package dev.roster.server.store;

import dev.roster.server.store.Command.RaiseDataVersion;
import dev.roster.server.store.StoreException.InvalidCommandException;

/**
 * A single version number for the formats of commands, images, keys and values. Each release that adds formats takes
 * the next number, and reads all earlier ones. Members {@linkplain Store#agreeOn agree} on a version just before its
 * first write, see {@link RaiseDataVersion}. Until then an older program can still use the data.
 *
 * @param number 1 or more
 */
public record DataVersion(int number) implements Comparable<DataVersion> {

    /** What release d517db3 reads. It reports no version, so this is assumed when none is reported. */
    public static final DataVersion FIRST = new DataVersion(1);

    /** Introduced grants: roles in namespaces, groups, applications as callers, and the audit log that names them. */
    public static final DataVersion GRANTS = new DataVersion(2);

    /** Introduced keys: grants of the kind {@code kv}, in tokens too; quotas of keys; and leases of more than a day. */
    public static final DataVersion KEYS = new DataVersion(3);

    /** Introduced Eureka and Consul clients: instance origins, Consul's keys, and namespaces synced from Git. */
    public static final DataVersion ORIGINS = new DataVersion(4);

    /** Introduced federation: data copied from other data centers, failover instances, and link state. */
    public static final DataVersion FEDERATION = new DataVersion(5);

    /**
     * Introduced the formats for large clusters. No write raises the data to this version: a new cluster has it from
     * the start, an upgraded one once an operator finalizes the upgrade. Until then the earlier formats are written.
     */
    public static final DataVersion SCALE = new DataVersion(6);

    /** Introduced references to secret stores, default plans and blocks. Like {@link #SCALE}, no write raises it. */
    public static final DataVersion REFERENCES = new DataVersion(7);

    /** The newest version that this program supports. */
    public static final DataVersion NEWEST = REFERENCES;

    public DataVersion {
        if (number < 1) {
            throw new InvalidCommandException("data version", number, "1 or more");
        }
    }

    /** Returns whether this version is newer than another, whose programs cannot read all of its data. */
    public boolean isAfter(DataVersion other) {
        return number > other.number;
    }

    /** Returns whether a running cluster reaches this version only when an operator finalizes an upgrade. */
    public boolean needsFinalizing() {
        return equals(SCALE) || equals(REFERENCES);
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
