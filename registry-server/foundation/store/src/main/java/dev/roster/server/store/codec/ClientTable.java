package dev.roster.server.store.codec;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Deduplication state per proposer, least recently used first. It is bounded by counts and sizes, never by time: the
 * time of an entry comes from the leader's clock, which may jump. So eviction is identical on every replica, and no
 * clock jump can cause a retried batch to be applied twice.
 */
final class ClientTable {

    /**
     * Maximum number of proposers. A member creates one per start and retries within seconds, so one that still needs
     * an outcome is never evicted by a thousand others.
     */
    static final int MAX_CLIENTS = 1024;

    /** Maximum cached batches per proposer, which has only a few outstanding at a time. */
    static final int MAX_BATCHES = 64;

    /** Maximum bytes of cached outcomes per proposer. */
    static final int MAX_BYTES = 4 * 1024 * 1024;

    /** Maximum bytes of cached outcomes in total: those of departed members must not fill the heap. */
    static final long MAX_BYTES_OF_ALL = 64L * 1024 * 1024;

    /** Placeholder for the evicted outcomes of a batch that is known to have been applied. */
    private static final byte[] GIVEN_UP = CommandCodec.encodeOutcomes(List.of());

    private final Map<Long, Client> clients = new LinkedHashMap<>();
    private long bytesOfAll;

    /**
     * Returns a client, creating it if necessary, and marks it as most recently used.
     *
     * @param oldestOutstanding the client will not retry batches before this sequence number
     */
    Client touch(long id, long oldestOutstanding) {
        Client client = clients.remove(id);
        if (client == null) {
            client = new Client(id);
        }
        clients.put(id, client);
        long before = client.bytes;
        client.forgetBefore(oldestOutstanding);
        bytesOfAll += client.bytes - before;
        if (clients.size() > MAX_CLIENTS) {
            var leastRecent = clients.values().iterator();
            bytesOfAll -= leastRecent.next().bytes;
            leastRecent.remove();
        }
        return client;
    }

    /** Remembers the outcomes of a batch of a client of this table. */
    void remember(Client client, long sequence, byte[] encoded) {
        long before = client.bytes;
        client.remember(sequence, encoded);
        bytesOfAll += client.bytes - before;
        for (Client leastRecent : clients.values()) {
            if (bytesOfAll <= MAX_BYTES_OF_ALL) {
                return;
            }
            long held = leastRecent.bytes;
            leastRecent.giveUpBytes(0);
            bytesOfAll += leastRecent.bytes - held;
        }
    }

    /** Puts a client that was read from an image behind all others. */
    boolean add(Client client) {
        return clients.put(client.id, client) == null;
    }

    /** Returns the clients, least recently used first. */
    Collection<Client> all() {
        return clients.values();
    }

    /** Returns a copy that does not change with this one. */
    ClientTable copy() {
        ClientTable copy = new ClientTable();
        clients.forEach((id, client) -> copy.clients.put(id, client.copy()));
        copy.bytesOfAll = bytesOfAll;
        return copy;
    }

    /** What is remembered of one proposer. */
    static final class Client {
        final long id;

        private final TreeMap<Long, byte[]> outcomes = new TreeMap<>();
        private long floor;
        private long bytes;

        Client(long id) {
            this.id = id;
        }

        /** Makes a client that was read from an image. */
        Client(long id, long floor) {
            this.id = id;
            this.floor = floor;
        }

        /** Returns the least sequence number of which it is known whether it was applied. */
        long floor() {
            return floor;
        }

        Map<Long, byte[]> outcomes() {
            return outcomes;
        }

        private void forgetBefore(long sequence) {
            if (sequence > floor) {
                floor = sequence;
                Map<Long, byte[]> forgotten = outcomes.headMap(sequence);
                forgotten.values().forEach(outcome -> bytes -= outcome.length);
                forgotten.clear();
            }
        }

        /** Returns the outcomes of a batch: an empty list, encoded, if they were evicted; null if the batch is new. */
        byte @Nullable [] find(long sequence) {
            return sequence < floor ? GIVEN_UP : outcomes.get(sequence);
        }

        private void remember(long sequence, byte[] encoded) {
            outcomes.put(sequence, encoded);
            bytes += encoded.length;
            while (outcomes.size() > MAX_BATCHES) {
                forgetBefore(outcomes.firstKey() + 1);
            }
            giveUpBytes(MAX_BYTES);
        }

        private void giveUpBytes(int most) {
            for (Map.Entry<Long, byte[]> oldest : outcomes.entrySet()) {
                if (bytes <= most) {
                    return;
                }
                bytes += GIVEN_UP.length - oldest.getValue().length;
                oldest.setValue(GIVEN_UP);
            }
        }

        private Client copy() {
            Client copy = new Client(id, floor);
            copy.outcomes.putAll(outcomes);
            copy.bytes = bytes;
            return copy;
        }
    }
}
