package dev.roster.server.cluster.bootstrap;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The directory of keys at a discovery URL; names are relative to it. An {@link IOException} is a failure that may pass, a
 * {@link dev.roster.server.settings.StartRefusedException} one that will not.
 */
interface DiscoveryKeys {

    /**
     * A key.
     *
     * @param created grows in the order in which keys were made
     */
    record Entry(String name, String value, long created) {}

    Optional<String> find(String name) throws IOException, InterruptedException;

    /** Makes a key, unless there is one. */
    void create(String name, String value) throws IOException, InterruptedException;

    /** Returns keys of the directory in any order: all, or at least the hundred that were made first. */
    List<Entry> list() throws IOException, InterruptedException;
}
