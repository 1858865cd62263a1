package dev.roster.server.curator;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import java.util.List;

/**
 * The roots under which znodes announce instances, as {@code <root>/<service>/<id>}. Write access to a znode does not
 * imply the right to register its service.
 */
public record DiscoveryRoots(NamespaceName namespace, List<String> paths) implements Znodes.Vouching {

    public DiscoveryRoots {
        for (String path : paths) {
            if (!path.equals("/") && (!path.startsWith("/") || path.endsWith("/") || path.contains("//"))) {
                throw new InvalidArgumentException("roster.protocol.zookeeper.discovery-roots", path,
                        "paths of znodes such as /services, without a slash at the end");
            }
        }
        paths = List.copyOf(paths);
    }

    @Override
    public boolean vouches(Caller writer, String path) {
        return holdsInstanceAt(path)
                && writer.may(Role.APPLICATION, new Announcement(path).key(namespace).service().place());
    }

    boolean holdsInstanceAt(String path) {
        int endOfRoot = path.lastIndexOf('/', path.lastIndexOf('/') - 1);
        return endOfRoot >= 0 && paths.contains(path.substring(0, Math.max(1, endOfRoot)));
    }

    List<KeyRange> ranges() {
        return paths.stream().map(path -> KeyRange.prefix(path.equals("/") ? path : path + "/")).toList();
    }
}
