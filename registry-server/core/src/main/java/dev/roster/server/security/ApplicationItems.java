package dev.roster.server.security;

import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.ReadView;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which configuration items belong to an application. */
public final class ApplicationItems {

    static final String SHARED = "application";
    static final String FLAG_SET = "roster.flags.";

    private ApplicationItems() {}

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
        Predicate<String> isApplication = isService.or(name -> Application.exists(view, namespace, name));
        String own = Stream.of(FLAG_SET, RoutingRules.ITEM_PREFIX).filter(item::startsWith).findFirst()
                .map(prefix -> item.substring(prefix.length())).orElse(item);
        return Stream
                .iterate(own, name -> !name.isEmpty(), name -> name.substring(0, Math.max(0, name.lastIndexOf('-'))))
                .filter(name -> isApplication.test(name) && belongs(item, name, isApplication)).findFirst();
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
