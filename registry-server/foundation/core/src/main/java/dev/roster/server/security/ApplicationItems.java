package dev.roster.server.security;

import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Lease;
import dev.roster.server.store.ReadView;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which configuration items belong to an application. */
public final class ApplicationItems {

    public static final String SHARED = "application";
    public static final String FLAG_SET = "roster.flags.";

    /** The start of the registry's keys that exist from a service's first instance until it is retired. */
    public static final String KNOWN_SERVICES = "registry-known/";

    private ApplicationItems() {}

    /** Returns whether a namespace has a service or a service account of a name, which may be any text. */
    public static boolean isApplication(ReadView view, NamespaceName namespace, String name) {
        String service = namespace + "/" + name + "!";
        return Application.exists(view, namespace, name) || view.find(Key.of(KNOWN_SERVICES + service)).isPresent()
                || !view.read(KeyRange.prefix(Lease.INSTANCE_PREFIX.utf8() + service), 1).keys().isEmpty();
    }

    /** Returns the names with a prefix for which {@link #isApplication} holds. */
    static Stream<String> applicationsFrom(ReadView view, NamespaceName namespace, String prefix) {
        Stream<String> services = Stream.of(KNOWN_SERVICES, Lease.INSTANCE_PREFIX.utf8())
                .map(kind -> kind + namespace + "/")
                .flatMap(start -> view.read(KeyRange.prefix(start + prefix), Integer.MAX_VALUE).keys().stream()
                        .map(stored -> stored.key().utf8())
                        .map(key -> key.substring(start.length(), key.indexOf('!'))));
        return Stream.concat(Application.names(view, namespace, prefix).stream(), services).distinct();
    }

    /**
     * Returns whether a reader of an item may see one of its clients. Everyone reads the shared items, so these show
     * an application only to its own readers, and to the item's editors, who need to know the effect of a change.
     *
     * @param application that of the client, null if it is unknown
     */
    public static boolean showsClient(Caller caller, AccessScope item, @Nullable String application) {
        NamespaceName namespace = Objects.requireNonNull(item.namespace());
        if (!belongs(Objects.requireNonNull(item.name()), SHARED, _ -> false) || caller.may(Role.EDITOR, item)) {
            return true;
        }
        return Stream.of(Kind.ITEMS, Kind.SERVICES).anyMatch(kind -> caller.may(Role.READER, application == null
                ? AccessScope.every(kind, namespace)
                : AccessScope.of(kind, namespace, application)));
    }

    /**
     * Returns whether an item has an application's properties, flags or routing rules.
     *
     * @param isApplication tells {@code orders-api} from a profile of {@code orders}
     */
    public static boolean belongs(String item, String application, Predicate<String> isApplication) {
        if (item.equals(FLAG_SET + application) || item.equals(RoutingRules.itemName(application))) {
            return true;
        }
        if (!item.equals(application) && !item.startsWith(application + "-")) {
            return false;
        }
        for (String name = item; name.length() > application.length(); name = name.substring(0,
                name.lastIndexOf('-'))) {
            if (isApplication.test(name)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the registered application or the service that an item {@link #belongs} to. */
    public static Optional<String> applicationOf(ReadView view, NamespaceName namespace, String item,
            Predicate<String> isService) {
        return applicationOf(item, isService.or(name -> Application.exists(view, namespace, name)));
    }

    /** Returns the one of some applications that an item {@link #belongs} to. */
    public static Optional<String> applicationOf(String item, Predicate<String> isApplication) {
        for (String name = stem(item); !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            if (isApplication.test(name) && belongs(item, name, isApplication)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** Returns the name of an item without the prefix of flag sets and routing rules. */
    public static String stem(String item) {
        return item.startsWith(FLAG_SET)
                ? item.substring(FLAG_SET.length())
                : RoutingRules.serviceOf(item).orElse(item);
    }

    /** Returns grants that approximate {@link #belongs}, with the service and the items that all applications read. */
    static Stream<Grant> grants(Role role, String application) {
        return Stream.of(Stream.of(new Grant(role, Kind.SERVICES, application)),
                Stream.of(application, application + "-*", FLAG_SET + application, RoutingRules.itemName(application))
                        .map(item -> new Grant(role, Kind.ITEMS, item)),
                Stream.of(SHARED, SHARED + "-*", FLAG_SET + SHARED)
                        .map(item -> new Grant(Role.READER, Kind.ITEMS, item)))
                .flatMap(grants -> grants);
    }
}
