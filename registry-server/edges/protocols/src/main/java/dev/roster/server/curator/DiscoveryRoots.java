package dev.roster.server.curator;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The roots under which znodes announce instances. Write access to a znode does not imply the right to register its
 * service.
 *
 * @param paths those of Curator: {@code <root>/<service>/<id>}
 * @param dubboPaths those of Dubbo: {@code <root>/<interface>/providers/<url>}
 */
public record DiscoveryRoots(NamespaceName namespace, List<String> paths,
        List<String> dubboPaths) implements Znodes.Vouching {

    public DiscoveryRoots {
        paths = checked("discovery-roots", paths);
        dubboPaths = checked("dubbo-roots", dubboPaths);
    }

    @Override
    public boolean vouches(Caller writer, String path) {
        return holdsInstanceAt(path)
                && writer.may(Role.APPLICATION, new Announcement(path).key(namespace).service().place());
    }

    public boolean isRoot(String path) {
        return paths.contains(path) || dubboPaths.contains(path);
    }

    /** Returns the service whose instances are the children of a path. */
    public Optional<ServiceKey> serviceAt(String path) {
        if (listsProviders(path)) {
            return Optional.of(new ServiceKey(namespace, ForeignNames.service(DubboProvider.service(path))));
        }
        return paths.contains(parent(path))
                ? Optional.of(new ServiceKey(namespace, ForeignNames.service(name(path))))
                : Optional.empty();
    }

    boolean holdsInstanceAt(String path) {
        return DubboProvider.isAt(path) ? listsProviders(parent(path)) : paths.contains(parent(parent(path)));
    }

    List<KeyRange> ranges() {
        return Stream.concat(paths.stream(), dubboPaths.stream())
                .map(path -> KeyRange.prefix(path.equals("/") ? path : path + "/")).toList();
    }

    /** Returns an empty text above the root. */
    static String parent(String path) {
        return path.length() <= 1 ? "" : path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private boolean listsProviders(String path) {
        return path.endsWith(DubboProvider.FOLDER) && dubboPaths.contains(parent(parent(path)));
    }

    private static List<String> checked(String property, List<String> roots) {
        for (String path : roots) {
            if (!path.equals("/") && (!path.startsWith("/") || path.endsWith("/") || path.contains("//"))) {
                throw new InvalidArgumentException("roster.protocol.zookeeper." + property, path,
                        "paths of znodes such as /services, without a slash at the end");
            }
        }
        return List.copyOf(roots);
    }
}
