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

    public static final String SHARED = "application";
    public static final String FLAG_SET = "roster.flags.";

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
