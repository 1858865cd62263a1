package dev.roster.server.protocol.zookeeper;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.kv.znodes.Znodes.Census;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The texts of {@code envi}, {@code srvr}, {@code stat} and {@code mntr}. Monitors parse them by the order of their lines.
 *
 * @param census null for a caller who may not read all znodes, who gets no zxid either
 */
record ServerStatus(ClusterState cluster, Traffic.Totals traffic, @Nullable Census census, long zxid) {

    /** Tools select their commands by this version, and expect a date after it. */
    private static final String VERSION = "3.9.0-roster, built on "
            + DateTimeFormatter.ofPattern("MM/dd/yyyy HH:mm 'UTC'").withZone(ZoneOffset.UTC).format(builtAt());

    static String environment(boolean withPlatform) {
        StringBuilder text = new StringBuilder("Environment:\nzookeeper.version=" + VERSION + "\n");
        if (withPlatform) {
            List.of("java.version", "java.vendor", "os.name", "os.arch", "os.version")
                    .forEach(name -> text.append(name).append('=').append(System.getProperty(name)).append('\n'));
        }
        return text.toString();
    }

    String srvr() {
        return summary("");
    }

    /** Clients are not listed: the API shows them, to callers with the right. */
    String stat() {
        return summary("Clients:\n\n");
    }

    private String summary(String clients) {
        return "Zookeeper version: " + VERSION + "\n" + clients
                + "Latency min/avg/max: %s/%s/%s\nReceived: %s\nSent: %s\n".formatted(traffic.minLatency(),
                        traffic.avgLatency(), traffic.maxLatency(), traffic.received(), traffic.sent())
                + (census == null
                        ? "Outstanding: %s\nMode: %s\n".formatted(traffic.outstanding(), mode())
                        : "Connections: %s\nOutstanding: %s\nZxid: 0x%x\nMode: %s\nNode count: %s\n"
                                .formatted(census.sessions(), traffic.outstanding(), zxid, mode(), census.nodes()));
    }

    String mntr() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", VERSION);
        values.put("server_state", mode());
        values.put("avg_latency", traffic.avgLatency());
        values.put("max_latency", traffic.maxLatency());
        values.put("min_latency", traffic.minLatency());
        values.put("packets_received", traffic.received());
        values.put("packets_sent", traffic.sent());
        values.put("outstanding_requests", traffic.outstanding());
        if (census != null) {
            addCounts(census, values);
        }
        if (mode().equals("leader")) {
            List<ClusterMember> others = cluster.members().stream()
                    .filter(member -> member.reachable() && !member.id().equals(cluster.member())).toList();
            values.put("learners", others.size());
            values.put("followers", others.size());
            values.put("synced_followers", others.stream().filter(one -> one.voter() && !one.stalled()).count());
        }
        return values.entrySet().stream().map(value -> "zk_" + value.getKey() + "\t" + value.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static void addCounts(Census census, Map<String, Object> values) {
        values.put("num_alive_connections", census.sessions());
        values.put("znode_count", census.nodes());
        values.put("watch_count", census.watches());
        values.put("ephemerals_count", census.ephemerals());
        values.put("approximate_data_size", census.bytes());
        values.put("uptime", ManagementFactory.getRuntimeMXBean().getUptime());
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            values.put("open_file_descriptor_count", unix.getOpenFileDescriptorCount());
            values.put("max_file_descriptor_count", unix.getMaxFileDescriptorCount());
        }
    }

    private String mode() {
        if (cluster.members().size() == 1) {
            return "standalone";
        }
        return cluster.isLedByMember() ? "leader" : cluster.isReplica() ? "observer" : "follower";
    }

    /** The build records no time, so this is the date of the program's file. */
    private static Instant builtAt() {
        try {
            return Instant.ofEpochMilli(Objects.requireNonNull(ServerStatus.class.getResource("ServerStatus.class"))
                    .openConnection().getLastModified());
        } catch (IOException e) {
            return Instant.EPOCH;
        }
    }
}
