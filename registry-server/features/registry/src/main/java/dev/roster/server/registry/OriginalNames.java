package dev.roster.server.registry;

import dev.roster.server.registry.name.ServiceKey;
import org.jspecify.annotations.Nullable;

/** Finds the name by which clients of another protocol know a service, for display and search. */
public final class OriginalNames {

    /** Holds Nacos' {@code group@@name} in an instance's origin, and in a definition's metadata. */
    public static final String NACOS_ENTRY = "nacos.service";

    /** Longer names are cut. */
    public static final int MAX_CHARACTERS = 200;

    private static final String NACOS_DEFAULT_GROUP = "DEFAULT_GROUP@@";

    private OriginalNames() {}

    /** Leaves out the default group, as Nacos' users do. */
    public static String ofNacos(String grouped) {
        return grouped.startsWith(NACOS_DEFAULT_GROUP) ? grouped.substring(NACOS_DEFAULT_GROUP.length()) : grouped;
    }

    /** Returns the service name that an instance was registered with; null unless it differs by more than case. */
    public static @Nullable String of(ServiceKey service, Registration registration) {
        Origin origin = registration.origin();
        if (origin == null) {
            return null;
        }
        String nacos = origin.detail(NACOS_ENTRY);
        return ifDifferent(service, nacos == null ? origin.declared().service() : ofNacos(nacos));
    }

    public static @Nullable String of(RegisteredService service) {
        for (RegisteredInstance instance : service.instances()) {
            String name = of(service.key(), instance.registration());
            if (name != null) {
                return name;
            }
        }
        return ifDifferent(service.key(), ofNacos(service.definition().metadata().getOrDefault(NACOS_ENTRY, "")));
    }

    /** Cuts the name to the length that a filter accepts. */
    private static @Nullable String ifDifferent(ServiceKey service, String name) {
        if (name.isBlank() || name.equalsIgnoreCase(service.name().value())) {
            return null;
        }
        int end = MAX_CHARACTERS - 1;
        return name.length() <= MAX_CHARACTERS
                ? name
                : name.substring(0, Character.isLowSurrogate(name.charAt(end)) ? end - 1 : end) + '…';
    }
}
