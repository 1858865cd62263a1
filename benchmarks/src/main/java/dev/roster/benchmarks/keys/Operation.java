package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.etcd.Proto;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What is measured. Reads are linearizable, which is etcd's default. */
public enum Operation {
    /** Overwrites one of 10,000 keys. */
    PUT,
    /** Reads one of 1,000 keys. */
    GET,
    /** Reads all of these 1,000 keys. */
    RANGE,
    /** Tells one of 1,000 watchers of a put. */
    WATCH;

    static final int VALUE_BYTES = 256;

    private static final int WRITTEN_KEYS = 10_000;
    private static final int READ_KEYS = 1000;
    private static final int FILLING_CONNECTIONS = 50;

    /** Writes the keys that are read. */
    static void fill(GrpcClient client) throws IOException {
        new Requests(client, FILLING_CONNECTIONS, "KV/Put", puts("read/", READ_KEYS), 1).runThrough();
    }

    Load connect(GrpcClient client, int connections) throws IOException {
        return switch (this) {
            case PUT -> new Requests(client, connections, "KV/Put", puts("written/", WRITTEN_KEYS), 1);
            case GET -> new Requests(client, connections, "KV/Range",
                    each(READ_KEYS, i -> new Proto().text(1, "read/" + i)), VALUE_BYTES);
            case RANGE -> new Requests(client, connections, "KV/Range",
                    List.of(new Proto().text(1, "read/").text(2, "read0").toBytes()), READ_KEYS * VALUE_BYTES);
            case WATCH -> new Events(client, connections);
        };
    }

    private static List<byte[]> puts(String prefix, int keys) {
        Random random = new Random(keys);
        byte[] value = new byte[VALUE_BYTES];
        return each(keys, i -> {
            random.nextBytes(value);
            return new Proto().text(1, prefix + i).bytes(2, value);
        });
    }

    private static List<byte[]> each(int keys, IntFunction<Proto> request) {
        return IntStream.range(0, keys).mapToObj(request).map(Proto::toBytes).toList();
    }
}
