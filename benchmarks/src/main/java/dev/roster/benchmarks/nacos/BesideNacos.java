package dev.roster.benchmarks.nacos;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.pojo.Instance;
import dev.roster.benchmarks.measure.RatioTable.Asked;
import dev.roster.benchmarks.measure.RatioTable;
import dev.roster.benchmarks.measure.WaitingClients;
import dev.roster.benchmarks.measure.WorkDirectory;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Registrations, lookups and publications by nacos-client, sent to Nacos and to Roster: one process each, without credentials. Nacos
 * keeps ephemeral instances in memory, while Roster writes them to disk before it answers. Both write persistent ones.
 *
 * <p>Arguments: the directory of an unpacked Nacos 2, whose server is not on Maven Central; the {@code java} for it (this one); seconds
 * of warm-up for each server (60); rounds of a second (5); directory (a temporary one).
 */
public final class BesideNacos {

    private static final int CLIENTS = 16;
    private static final int SERVICES = 10 * CLIENTS;
    private static final int INSTANCES = 10;
    private static final String GROUP = "DEFAULT_GROUP";
    private static final String DOCUMENT = IntStream.range(0, 40).mapToObj(i -> "some.setting-" + i + "=a value\n")
            .collect(Collectors.joining());
    private static final AtomicLong CHANGES = new AtomicLong();
    private static final List<Row> ROWS = List.of(
            new Row("register and deregister, ephemeral", (client, i) -> client.comeAndGo("ephemeral-" + i, true)),
            new Row("register and deregister, persistent", (client, i) -> client.comeAndGo("persistent-" + i, false)),
            new Row("look up " + INSTANCES + " instances", Client::lookUp),
            new Row("publish 1 kB", Client::publish));

    private interface Call {
        void make(Client client, int item) throws NacosException;
    }

    private record Row(String name, Call call) {}

    private record Client(NamingService naming, ConfigService config, int serverPort) {

        /** The instance has the server's own address, since Nacos connects to persistent ones to check them. */
        void comeAndGo(String service, boolean ephemeral) throws NacosException {
            Instance instance = instance(serverPort, ephemeral);
            naming.registerInstance(service, instance);
            naming.deregisterInstance(service, instance);
        }

        /** Without a subscription, since the client would answer from its own memory. */
        void lookUp(int service) throws NacosException {
            if (naming.getAllInstances("listed-" + service, false).size() != INSTANCES) {
                throw new NacosException(NacosException.SERVER_ERROR, "instances are missing");
            }
        }

        void publish(int item) throws NacosException {
            if (!config.publishConfig("item-" + item + ".properties", GROUP,
                    DOCUMENT + "change=" + CHANGES.incrementAndGet())) {
                throw new NacosException(NacosException.SERVER_ERROR, "a publication was refused");
            }
        }
    }

    /** One server, with clients that have connections of their own. */
    private record Side(ProcessHandle server, List<Client> clients,
            Queue<NacosException> failures) implements AutoCloseable {

        static Side connect(ProcessHandle server, int port) throws NacosException {
            List<Client> clients = new ArrayList<>();
            String address = "127.0.0.1:" + port;
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(new Client(NacosFactory.createNamingService(address),
                        NacosFactory.createConfigService(address), port));
            }
            for (int i = 0; i < SERVICES; i++) {
                clients.get(i % CLIENTS).naming.batchRegisterInstance("listed-" + i, GROUP,
                        IntStream.rangeClosed(1, INSTANCES).mapToObj(number -> instance(number, true)).toList());
            }
            return new Side(server, clients, new ConcurrentLinkedQueue<>());
        }

        Asked asked(Row row) {
            return new Asked(server, item -> {
                try {
                    row.call.make(clients.get(item % CLIENTS), item);
                } catch (NacosException e) {
                    failures.add(e);
                }
                return CompletableFuture.completedFuture(item);
            });
        }

        /** Each row gets the same time. Failures do not count yet: Nacos elects its leaders after it has started. */
        void warmUp(Duration time) throws InterruptedException {
            for (Row row : ROWS) {
                WaitingClients.measure(CLIENTS, SERVICES, time.toNanos() / ROWS.size(), asked(row).call());
            }
            failures.clear();
        }

        void requireNoFailure(String name) {
            if (!failures.isEmpty()) {
                throw new IllegalStateException(
                        failures.size() + " calls to " + name + " failed, so the last row is void", failures.peek());
            }
        }

        @Override
        public void close() throws NacosException {
            for (Client client : clients) {
                client.naming.shutDown();
                client.config.shutDown();
            }
        }
    }

    private BesideNacos() {}

    /** Runs the benchmark and prints a table. */
    public static void main(String[] args) throws Exception {
        if (args.length == 0) {
            throw new IllegalArgumentException(
                    "name the directory of an unpacked Nacos 2, which has target/nacos-server.jar");
        }
        Path java = args.length > 1 ? Path.of(args[1]) : Path.of(System.getProperty("java.home"), "bin", "java");
        Duration warmUp = Duration.ofSeconds(args.length > 2 ? Long.parseLong(args[2]) : 60);
        int rounds = args.length > 3 ? Integer.parseInt(args[3]) : 5;
        try (WorkDirectory work = WorkDirectory.of(args, 4, "beside-nacos");
                NacosProcess nacos = NacosProcess.start(Path.of(args[0]).toAbsolutePath(), java,
                        work.path().resolve("nacos").toAbsolutePath())) {
            System.setProperty("JM.LOG.PATH", work.path().toString());
            System.setProperty("JM.SNAPSHOT.PATH", work.path().toString());
            // The client would allow five calls a second for each item.
            System.setProperty("limitTime", "1000000");
            run(work.path(), nacos, warmUp,
                    new RatioTable(System.out, "Nacos", "services and items", 1, rounds, SERVICES));
        }
        System.exit(0);
    }

    private static void run(Path directory, NacosProcess nacos, Duration warmUp, RatioTable table) throws Exception {
        int port = NacosProcess.freePorts();
        try (RosterProcess roster = RosterProcess.builder().untunedJvm()
                .property("roster.protocol.anonymous-role", "editor")
                .property("roster.protocol.enabled", "nacos")
                .property("roster.protocol.nacos.port", Integer.toString(port))
                .dataDirectory(directory.resolve("roster")).build().start().awaitReady();
                Side their = Side.connect(nacos.process().toHandle(), nacos.port());
                Side our = Side.connect(ProcessHandle.of(roster.pid()).orElseThrow(), port)) {
            their.warmUp(warmUp);
            our.warmUp(warmUp);
            table.printHeading();
            for (Row row : ROWS) {
                table.compare(row.name, List.of(their.asked(row), our.asked(row)), 1, CLIENTS);
                their.requireNoFailure("Nacos");
                our.requireNoFailure("Roster");
            }
        }
    }

    private static Instance instance(int port, boolean ephemeral) {
        Instance instance = new Instance();
        instance.setIp("127.0.0.1");
        instance.setPort(port);
        instance.setEphemeral(ephemeral);
        return instance;
    }
}
