package dev.roster.spring.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Finds {@code roster.*} names that the starter does not have. The server, its commands, the test kit and the
 * application may use the same prefix, so a name counts only if it is in one of the starter's groups or resembles one
 * of its properties.
 */
final class UnknownSettings implements IgnoredSettingsSource {
    private final ConfigurableEnvironment environment;
    private final List<ConfigurationPropertyName> bound;

    /** @param bound the names that {@code @ConfigurationProperties} beans have bound */
    UnknownSettings(ConfigurableEnvironment environment, List<ConfigurationPropertyName> bound) {
        this.environment = environment;
        this.bound = bound;
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<IgnoredSetting> ignoredSettings() {
        StarterProperties known = StarterProperties.load().orElse(null);
        if (known == null) {
            return List.of();
        }
        List<String> names = new SettingNames(environment).unreferenced(name -> hasPrefix(name) && !known.binds(name)
                && (known.isInGroup(name) || suggestion(known, name).isPresent()));
        if (names.isEmpty()) {
            return List.of();
        }
        Set<String> ofApplication = bound.stream().map(ConfigurationPropertyName::toString)
                .filter(name -> hasPrefix(name) && !known.binds(name)).map(SettingNames::compact)
                .collect(Collectors.toSet());
        List<IgnoredSetting> found = new ArrayList<>();
        for (String name : names) {
            if (!ofApplication.contains(SettingNames.compact(name))) {
                found.add(new IgnoredSetting(name, "The starter has no such property."
                        + suggestion(known, name).map(near -> " Did you mean " + spelled(near, name) + "?")
                                .orElse("")));
            }
        }
        return found;
    }

    private static boolean hasPrefix(String name) {
        return name.regionMatches(true, 0, "roster.", 0, 7) || name.regionMatches(true, 0, "roster_", 0, 7);
    }

    /** Variables such as {@code ROSTER_TOKEN} and {@code ROSTER_NAMESPACE} are meant for the command line. */
    private static Optional<String> suggestion(StarterProperties known, String name) {
        return known.nearest(name)
                .or(() -> StarterProperties.isVariable(name) ? Optional.empty() : known.inOtherGroup(name));
    }

    private static String spelled(String property, String like) {
        return StarterProperties.isVariable(like)
                ? property.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT)
                : property;
    }
}
