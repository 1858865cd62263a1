package dev.roster.server.cluster.bootstrap;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The key directory at a discovery URL; names are relative to it. An {@link IOException} is a transient failure, a
 * {@link dev.roster.server.argument.StartRefusedException} a permanent one.
 */
interface DiscoveryKeys {

    /**
     * A key.
     *
     * @param created increases in the order of creation
     */
    record Entry(String name, String value, long created) {}

    Optional<String> find(String name) throws IOException, InterruptedException;

    /** Creates a key, unless it exists. */
    void create(String name, String value) throws IOException, InterruptedException;

    /** Returns keys of the directory in any order: all, or at least the hundred that were made first. */
    List<Entry> list() throws IOException, InterruptedException;
}
