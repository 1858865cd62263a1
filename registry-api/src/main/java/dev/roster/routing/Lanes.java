package dev.roster.routing;

import java.util.regex.Pattern;

/**
 * The names by which lanes are registered. A lane's instance of {@code orders} belongs to the companion service
 * {@code orders.roster-lanes}. So no protocol or agent returns it for {@code orders}, and it does not count
 * in that service's health.
 */
public final class Lanes {
    /** The metadata entry that names the lane of an instance. */
    public static final String METADATA = "lane";

    private static final String SUFFIX = ".roster-lanes";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private Lanes() {}

    /** Returns whether a lane can have this name. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns the companion service that has the instances of all lanes of a service. */
    public static String companionOf(String service) {
        return service + SUFFIX;
    }

    /** Returns whether a service is the companion of another. */
    public static boolean isCompanion(String service) {
        return service.endsWith(SUFFIX);
    }

    /** Returns the service that a companion belongs to; any other name as it is. */
    public static String baselineOf(String service) {
        return isCompanion(service) ? service.substring(0, service.length() - SUFFIX.length()) : service;
    }
}
