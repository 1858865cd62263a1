package dev.roster.benchmarks.keys;

import dev.roster.benchmarks.etcd.EtcdConnections;
import dev.roster.benchmarks.etcd.Proto;
import dev.roster.benchmarks.etcd.ProtoReader;
import dev.roster.benchmarks.measure.Latencies;
import dev.roster.benchmarks.measure.ProcessorUse;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Running members of etcd or of Roster.
 *
 * @param ports the leader's first, so that a single connection goes to the leader of either
 */
public record Cluster(List<Integer> ports, List<ProcessHandle> processes) {

    private static final int HEADER = 1;
    private static final int MEMBER_OF_HEADER = 2;
    private static final int LEADER = 4;

    /**
     * What a run gave.
     *
     * @param serverMicros processor time of all members for one operation
     * @param clientMicros that of this program
     */
    public record Measured(Latencies latencies, double serverMicros, double clientMicros) {}

    /** Writes the keys that are read, and finds the leader. */
    public static Cluster filled(List<Integer> ports, List<ProcessHandle> processes) throws IOException {
        try (GrpcClient client = new GrpcClient(ports)) {
            Operation.fill(client);
        }
        return new Cluster(ports.stream().sorted(Comparator.comparing(Cluster::follows)).toList(), processes);
    }

    public Measured measure(Operation operation, int connections, Duration duration) throws IOException {
        try (GrpcClient client = new GrpcClient(ports)) {
            Load load = operation.connect(client, connections);
            ProcessorUse servers = ProcessorUse.of(processes);
            ProcessorUse own = ProcessorUse.of(ProcessHandle.current());
            Latencies latencies = load.run(duration);
            return new Measured(latencies, servers.micros(latencies.count()), own.micros(latencies.count()));
        }
    }

    private static boolean follows(int port) {
        try (EtcdConnections member = new EtcdConnections(List.of(port))) {
            byte[] status = member.call(EtcdConnections.unary("Maintenance", "Status"), new Proto()).join();
            return ProtoReader.number(ProtoReader.first(status, HEADER), MEMBER_OF_HEADER) != ProtoReader.number(status,
                    LEADER);
        }
    }
}
