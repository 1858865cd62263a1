package dev.roster.server.distribution;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The settings of a temporary member, which listens on the loopback address with security on. */
record TrainingMember(String name, Path data, int port, int clusterPort, int etcdPort) {
    static final String JOIN_TOKEN = "join-token";

    static List<TrainingMember> onFreePorts(int count, Path directory) throws IOException {
        // All stay open until the last is chosen, so that no port is chosen twice.
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < 3 * count) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return IntStream.range(0, count).mapToObj(i -> new TrainingMember("training-" + i,
                    directory.resolve("data-" + i), sockets.get(3 * i).getLocalPort(),
                    sockets.get(3 * i + 1).getLocalPort(), sockets.get(3 * i + 2).getLocalPort())).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    List<String> settings(List<TrainingMember> all) {
        return List.of("--server.port=" + port, "--roster.data-dir=" + data, "--roster.protocol.enabled=etcd",
                "--roster.protocol.etcd.port=" + etcdPort, "--roster.cluster.member=" + name,
                "--roster.cluster.port=" + clusterPort,
                "--roster.cluster.join-token-file=" + data.resolveSibling(JOIN_TOKEN),
                all.stream().map(member -> member.name + "=127.0.0.1:" + member.clusterPort)
                        .collect(Collectors.joining(",", "--roster.cluster.members=", "")));
    }
}
