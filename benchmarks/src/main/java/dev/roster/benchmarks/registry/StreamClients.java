package dev.roster.benchmarks.registry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One client process of {@link ManyStreams}. One thread reads all its streams. Each asks as the starter does, and resumes
 * at a random member when it ends. Unlike the starter it neither parses nor acknowledges events, and is never rebalanced.
 *
 * <p>When all streams have a change, it prints a {@link Report}. Change 0 is the snapshot.
 */
public final class StreamClients {
    static final String TOKEN_VARIABLE = "ROSTER_TOKEN";
    static final int SERVICES = 200;
    static final String COMMON = Names.service(SERVICES);
    static final List<String> ITEMS = List.of("application", "orders");
    static final int ADDRESSES = 4;

    private static final int OTHER_SERVICES = 4;
    private static final int OPENING_AT_ONCE = 6;
    private static final Duration AVOID_AFTER_FAILURE = Duration.ofSeconds(2);
    private static final String INSTANCE = "\"id\":\"i";

    private final int process;
    private final int count;
    private final List<Integer> ports;
    private final Random random;
    private final String token = System.getenv(TOKEN_VARIABLE);
    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 * 1024);
    private final Queue<Client> waiting = new ArrayDeque<>();
    private final Map<Integer, Integer> reached = new HashMap<>();
    private final Map<Integer, Long> failedAt = new HashMap<>();
    private int opening;
    private int broken;
    private int wrong;

    /**
     * Totals since the start.
     *
     * @param broken open streams that ended
     * @param wrong changes that were not the next one of their stream
     */
    record Report(int change, int broken, int wrong) {
        static Report parse(String line) {
            int[] fields = Stream.of(line.split(" ")).mapToInt(Integer::parseInt).toArray();
            return new Report(fields[0], fields[1], fields[2]);
        }
    }

    private StreamClients(int process, int count, int replicas, List<Integer> ports) throws IOException {
        this.process = process;
        this.count = count;
        this.ports = ports;
        this.random = new Random(process);
        IntStream.range(0, count).forEach(i -> waiting.add(new Client(i, ports.get(i / ADDRESSES % replicas))));
    }

    /** Arguments: number of this process, streams, replicas, and the ports of all members, replicas first. */
    public static void main(String[] args) throws IOException {
        List<Integer> numbers = Stream.of(args).map(Integer::valueOf).toList();
        var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
        new StreamClients(numbers.get(0), numbers.get(1), numbers.get(2), numbers.subList(3, numbers.size())).run();
    }

    private void run() throws IOException {
        while (selector.isOpen()) {
            for (int turns = waiting.size(); turns > 0 && opening < OPENING_AT_ONCE; turns--) {
                waiting.remove().connect();
            }
            selector.select(key -> ((Client) key.attachment()).read((SocketChannel) key.channel()), 100);
        }
    }

    private final class Client {
        private final int number;
        private int port;
        private EventReader events = new EventReader(this::line);
        private boolean open;
        private int change = -1;
        private String revision = "null";

        // Of the event that is being read.
        private String id = "null";
        private String type = "";
        private int announced;

        Client(int number, int port) {
            this.number = number;
            this.port = port;
        }

        void connect() throws IOException {
            Long failed = failedAt.get(port);
            if (failed != null && System.nanoTime() - failed < AVOID_AFTER_FAILURE.toNanos()) {
                retry();
                return;
            }
            SocketChannel channel = SocketChannel.open();
            channel.bind(new InetSocketAddress("127.0." + (process + 1) + "." + (number % ADDRESSES + 1), 0));
            opening++;
            try {
                channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                channel.write(ByteBuffer.wrap(request()));
                channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
            } catch (IOException e) {
                ended(channel, e);
            }
        }

        private byte[] request() {
            String name = "orders-" + process + "-" + number;
            Stream<String> services = IntStream.range(0, OTHER_SERVICES)
                    .mapToObj(i -> Names.service((number + i) % SERVICES));
            return HttpConnection.request("POST", "/api/v1/watch",
                    "Authorization: Bearer " + token + "\r\nRoster-Log-Levels-For: default/orders/" + name + "\r\n",
                    """
                    {"services":%s,"configs":%s,"since":%s,"subscriber":"%s",\
                    "client":{"instance":"%s","labels":{"application":"orders"}}}""".formatted(
                            targets(Stream.concat(services, Stream.of(COMMON))), targets(ITEMS.stream()), revision,
                            name, name));
        }

        private static String targets(Stream<String> names) {
            return names.map(name -> "{\"namespace\":\"default\",\"name\":\"" + name + "\"}")
                    .collect(Collectors.joining(",", "[", "]"));
        }

        void read(SocketChannel channel) {
            try {
                if (channel.read(buffer.clear()) < 0) {
                    throw new IOException("the connection was closed");
                }
                events.read(buffer.flip());
            } catch (IOException e) {
                ended(channel, e);
            }
        }

        private void line(String line) {
            if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.startsWith("event: ")) {
                type = line.substring("event: ".length());
            } else if (line.isEmpty()) {
                eventEnded();
            } else if (type.equals("change")) {
                int from = line.indexOf(INSTANCE) + INSTANCE.length();
                announced = Integer.parseInt(line, from, line.indexOf('"', from), 10);
            }
        }

        private void eventEnded() {
            revision = id;
            if (!open) {
                open = true;
                opening--;
            }
            if (type.equals("change") || type.equals("snapshot")) {
                int next = type.equals("change") ? announced : 0;
                wrong += next == change + 1 ? 0 : 1;
                while (change < next) {
                    if (reached.merge(++change, 1, Integer::sum) == count) {
                        System.out.println(change + " " + broken + " " + wrong);
                    }
                }
            }
        }

        private void ended(SocketChannel channel, IOException cause) {
            if (open) {
                broken++;
            } else {
                opening--;
                if (failedAt.put(port, System.nanoTime()) == null) {
                    System.err.println("client " + process + ", port " + port + ": " + cause.getMessage());
                }
            }
            open = false;
            id = revision;
            events = new EventReader(this::line);
            retry();
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void retry() {
            // The first stream waits for its replica, so that all replicas get the same number.
            if (change >= 0) {
                port = ports.get(random.nextInt(ports.size()));
            }
            waiting.add(this);
        }
    }
}
