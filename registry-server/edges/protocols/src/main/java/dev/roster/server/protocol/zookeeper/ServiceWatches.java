package dev.roster.server.protocol.zookeeper;

import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.kv.znodes.Access;
import dev.roster.server.kv.znodes.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists a connection as a subscriber of the services whose znodes it reads. Confined to the connection's thread. */
final class ServiceWatches {

    private final ZooKeeperEdge edge;
    private final Map<String, ProtocolReads.Watch> listed = new HashMap<>();

    /** Spring Cloud Zookeeper caches a whole root, so its watches below that root show no dependency. */
    private final Set<String> cachedRoots = new HashSet<>();

    ServiceWatches(ZooKeeperEdge edge) {
        this.edge = edge;
    }

    /** Records that the children of a path were read without a watch. Any thread may call this. */
    void lookedUp(Access access, String path) {
        edge.roots().serviceAt(path).ifPresent(service -> edge.gate().reads(access.caller()).read(service.place()));
    }

    /** Call whenever a watch of the path may have been set, removed or fired. */
    void update(Watcher watcher, Access access, String path) {
        if (edge.roots().isRoot(path) && watcher.watchesChildren(access, path)
                && cachedRoots.add(path.equals("/") ? path : path + "/")) {
            listed.keySet().stream().filter(this::isCached).toList().forEach(this::unlist);
        }
        edge.roots().serviceAt(path).ifPresent(service -> {
            if (!isCached(path) && watcher.watchesChildren(access, path)) {
                listed.computeIfAbsent(path, _ -> edge.gate().reads(access.caller()).watch(service.place()));
            } else {
                unlist(path);
            }
        });
    }

    void close() {
        List.copyOf(listed.keySet()).forEach(this::unlist);
    }

    private boolean isCached(String path) {
        return cachedRoots.stream().anyMatch(path::startsWith);
    }

    private void unlist(String path) {
        Optional.ofNullable(listed.remove(path)).ifPresent(ProtocolReads.Watch::close);
    }
}
