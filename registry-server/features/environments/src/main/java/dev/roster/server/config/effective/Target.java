package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.gray.GrayClient;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An application whose configuration is asked for.
 *
 * @param namespace where its configuration is
 * @param application its {@code spring.application.name}
 * @param profiles its active profiles in their order, each once, at most {@value #MAX_PROFILES}
 * @param client the instance, for gray release selection; {@link GrayClient#UNKNOWN} for the non-gray versions
 */
public record Target(NamespaceName namespace, String application, List<String> profiles, GrayClient client) {

    /**
     * Limit (Configuration): Profiles of an effective configuration.
     *
     * <p>Each adds two items.
     */
    public static final int MAX_PROFILES = 20;

    /** Name of the item that all applications share. */
    private static final String SHARED = "application";

    /** Spring's profile when none is active. */
    private static final String DEFAULT_PROFILE = "default";

    private static final Pattern ITEM = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");
    private static final Pattern PROFILE = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,62}[A-Za-z0-9])?");

    /** Creates a target for no particular instance. */
    public Target(NamespaceName namespace, String application, List<String> profiles) {
        this(namespace, application, profiles, GrayClient.UNKNOWN);
    }

    /** Rejects names that cannot be part of an item name with {@link InvalidArgumentException}. */
    public Target {
        if (!isItemName(application)) {
            throw new InvalidArgumentException("application", application,
                    "the name of an application, as in the name of"
                            + " an item");
        }
        if (profiles.size() > MAX_PROFILES) {
            throw new InvalidArgumentException("profiles", profiles.size() + " profiles",
                    "at most " + MAX_PROFILES + " profiles");
        }
        for (String profile : profiles) {
            if (!PROFILE.matcher(profile).matches() || !isItemName(application + "-" + profile)) {
                throw new InvalidArgumentException("profiles", profile, "names of profiles, separated by commas");
            }
        }
        profiles = List.copyOf(new LinkedHashSet<>(profiles));
    }

    /** Returns a target, or empty if the names cannot be part of item names. Clients may report any name. */
    public static Optional<Target> ifValid(NamespaceName namespace, String application, List<String> profiles) {
        try {
            return Optional.of(new Target(namespace, application, profiles));
        } catch (InvalidArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the active profiles, or the default profile if there are none. */
    List<String> acceptedProfiles() {
        return profiles.isEmpty() ? List.of(DEFAULT_PROFILE) : profiles;
    }

    /** Returns the items that the application loads; later ones take precedence. */
    public List<ItemName> items() {
        LinkedHashSet<String> names = new LinkedHashSet<>();
        for (String base : List.of(SHARED, application)) {
            names.add(base);
            acceptedProfiles().forEach(profile -> names.add(base + "-" + profile));
        }
        List<ItemName> items = new ArrayList<>();
        names.forEach(name -> items.add(new ItemName(name)));
        return items;
    }

    static boolean isItemName(String name) {
        return name.length() <= 128 && ITEM.matcher(name).matches();
    }
}
