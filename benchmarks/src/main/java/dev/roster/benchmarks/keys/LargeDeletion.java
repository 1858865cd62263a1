package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.etcd.EtcdConnections;
import dev.roster.benchmarks.etcd.Proto;
import dev.roster.benchmarks.etcd.ProtoReader;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Deletes 200,000 keys with one request, while another connection writes without a pause. */
final class LargeDeletion {
    private static final int KEYS = 200_000;
    /** etcd allows 128 operations. */
    private static final int KEYS_PER_TRANSACTION = 125;
    private static final int WARM_UP_WRITES = 500;
    /** Also covers the work that a server does after its response. */
    private static final int WRITES_AFTER = 200;
    private static final int TRANSACTIONS_IN_FLIGHT = 8;

    private LargeDeletion() {}

    /** Returns the longest write in milliseconds, for a range deletion or else a lease revocation. */
    static double longestWriteMillis(Cluster cluster, boolean byLease) {
        List<Integer> leader = List.of(cluster.ports().getFirst());
        try (EtcdConnections deleter = new EtcdConnections(leader, 1);
                EtcdConnections writer = new EtcdConnections(leader, 1)) {
            return run(deleter, writer, byLease ? "leased" : "deleted", byLease ? 1 : 0) / 1e6;
        }
    }

    private static long run(EtcdConnections deleter, EtcdConnections writer, String directory, long lease) {
        fill(deleter, directory, lease);
        requireCount(deleter, directory, KEYS);
        longestWrite(writer, WARM_UP_WRITES);
        CompletableFuture<byte[]> deletion = lease == 0
                ? deleter.call(EtcdConnections.unary("KV", "DeleteRange"), range(directory))
                : deleter.call(EtcdConnections.unary("Lease", "LeaseRevoke"), new Proto().number(1, lease));
        long longest = 0;
        while (!deletion.isDone()) {
            longest = Math.max(longest, longestWrite(writer, 1));
        }
        deletion.join();
        longest = Math.max(longest, longestWrite(writer, WRITES_AFTER));
        requireCount(deleter, directory, 0);
        return longest;
    }

    /** Random names, so that neighbors in key order are not neighbors in memory. */
    private static void fill(EtcdConnections client, String directory, long lease) {
        if (lease != 0) {
            client.call(EtcdConnections.unary("Lease", "LeaseGrant"), new Proto().number(1, 3600).number(2, lease))
                    .join();
        }
        Random random = new Random(KEYS);
        Queue<CompletableFuture<byte[]>> inFlight = new ArrayDeque<>();
        for (int written = 0; written < KEYS; written += KEYS_PER_TRANSACTION) {
            Proto txn = new Proto();
            for (int i = 0; i < KEYS_PER_TRANSACTION; i++) {
                txn.message(2, new Proto().message(2, put(directory + "/" + random.nextLong()).number(3, lease)));
            }
            inFlight.add(client.call(EtcdConnections.unary("KV", "Txn"), txn));
            if (inFlight.size() == TRANSACTIONS_IN_FLIGHT) {
                inFlight.remove().join();
            }
        }
        inFlight.forEach(CompletableFuture::join);
    }

    private static long longestWrite(EtcdConnections client, int writes) {
        long longest = 0;
        for (int i = 0; i < writes; i++) {
            long sent = System.nanoTime();
            client.call(EtcdConnections.unary("KV", "Put"), put("probe")).join();
            longest = Math.max(longest, System.nanoTime() - sent);
        }
        return longest;
    }

    private static void requireCount(EtcdConnections client, String directory, long expected) {
        Proto countOnly = range(directory).number(9, 1);
        long count = ProtoReader.number(client.call(EtcdConnections.unary("KV", "Range"), countOnly).join(), 4);
        if (count != expected) {
            throw new IllegalStateException(directory + " has " + count + " keys, expected " + expected);
        }
    }

    private static Proto put(String key) {
        return new Proto().text(1, key).bytes(2, new byte[Operation.VALUE_BYTES]);
    }

    private static Proto range(String directory) {
        return new Proto().text(1, directory + "/").text(2, directory + "0");
    }
}
