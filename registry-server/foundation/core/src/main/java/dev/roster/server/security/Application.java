package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application identity (service account). It has the basic rights of an application without any grant.
 *
 * @param name also the name of its service and its configuration
 * @param profiles its Spring profiles, whose items it may also read
 * @param pipeline whether it is a pipeline's, which has only its grants and counts as no application
 * @param createdBy who created it
 * @param createdAt when, by the receiving member's clock
 * @param revision store revision of its last change
 */
public record Application(ApplicationName name, List<String> profiles, boolean pipeline, String createdBy,
        Instant createdAt,
        long revision) {

    /** Maximum number of profiles of one application. */
    public static final int MAX_PROFILES = 20;

    /** The profile of Spring Boot when there is none. */
    private static final String NO_PROFILE = "default";
    private static final Pattern PROFILE = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    /** Rejects profiles invalid in item names with {@link InvalidArgumentException}, field {@code profiles}. */
    public Application {
        profiles = List.copyOf(profiles);
        if (pipeline && (!name.namespace().equals(NamespaceName.DEFAULT) || !profiles.isEmpty())) {
            throw new InvalidArgumentException("pipeline", name, "an account in namespace default, without profiles");
        }
        if (profiles.size() > MAX_PROFILES) {
            throw new InvalidArgumentException("profiles", profiles.size() + " profiles", "at most " + MAX_PROFILES);
        }
        for (String profile : profiles) {
            if (!PROFILE.matcher(profile).matches()) {
                throw new InvalidArgumentException("profiles", profile,
                        "1 to 63 letters, digits, dots, hyphens and underscores");
            }
        }
    }

    /** Returns whether a namespace has an application identity of this name, which may be any text. */
    public static boolean exists(ReadView view, NamespaceName namespace, String name) {
        return find(view, namespace, name).isPresent();
    }

    /**
     * Returns its implicit rights in its namespace: register its own instances, look up services, read the
     * configuration that Spring Boot loads and its feature flags, and use the coordination keys named after it.
     */
    List<Grant> ownGrants() {
        String own = name.name();
        List<Grant> grants = new ArrayList<>(List.of(new Grant(Role.APPLICATION, Kind.SERVICES, own),
                new Grant(Role.READER, Kind.SERVICES, null), new Grant(Role.APPLICATION, Kind.KEYS, own),
                // Application names have no colon, so this prefix cannot match another application.
                new Grant(Role.APPLICATION, Kind.KEYS, own + ":*")));
        for (String item : List.of(ApplicationItems.SHARED, own)) {
            grants.add(new Grant(Role.READER, Kind.ITEMS, item));
            grants.add(new Grant(Role.READER, Kind.ITEMS, ApplicationItems.FLAG_SET + item));
            grants.add(new Grant(Role.READER, Kind.ITEMS, item + "-" + NO_PROFILE));
            profiles.forEach(profile -> grants.add(new Grant(Role.READER, Kind.ITEMS, item + "-" + profile)));
        }
        return grants;
    }

    /** Returns the application identity of a name, which may be any text. */
    public static Optional<Application> find(ReadView view, NamespaceName namespace, String name) {
        return view.find(StoredApplication.key(namespace, name))
                .map(stored -> StoredApplication.of(stored).application()).filter(found -> !found.pipeline);
    }

    /** Returns whether an item is named for this application and one of its profiles. */
    public boolean hasProfileItem(String item) {
        return Stream.concat(Stream.of(NO_PROFILE), profiles.stream())
                .anyMatch(profile -> item.equals(name.name() + "-" + profile));
    }

    /** Returns the applications of all namespaces. */
    public static Stream<ApplicationName> all(ReadView view) {
        return view.read(StoredApplication.ALL, Integer.MAX_VALUE).keys().stream()
                .map(stored -> StoredApplication.of(stored).application()).filter(found -> !found.pipeline)
                .map(Application::name);
    }

    /** Returns the names of a namespace's applications. */
    public static Set<String> names(ReadView view, NamespaceName namespace) {
        return names(view, namespace, "");
    }

    static Set<String> names(ReadView view, NamespaceName namespace, String prefix) {
        return view.read(KeyRange.prefix(StoredApplication.key(namespace, prefix)), Integer.MAX_VALUE).keys().stream()
                .map(stored -> StoredApplication.of(stored).application()).filter(found -> !found.pipeline)
                .map(found -> found.name.name()).collect(Collectors.toSet());
    }
}
