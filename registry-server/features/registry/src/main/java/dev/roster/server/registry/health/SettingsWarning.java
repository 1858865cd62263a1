package dev.roster.server.registry.health;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredInstance.StatusSource;
import dev.roster.server.registry.health.HealthEvaluator.Reason;
import dev.roster.server.registry.instance.InstanceStatus;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives a warning from the metadata in which the starter names the settings that have no effect. As with
 * {@link ConfigDenial}, the instance's status stays up.
 */
final class SettingsWarning {

    /** What the service report gives as the check. */
    private static final String CHECK = "ignored-settings";
    private static final String METADATA = "roster.settings.ignored";
    private static final int MAX_NAMED = 3;
    private static final Pattern SEPARATOR = Pattern.compile("\\|");
    private static final Pattern SETTING = Pattern.compile("([\\w.\\[\\]' -]{1,128})(?:=.*)?");

    private SettingsWarning() {}

    /** Returns the warning of an instance that is up, not by an operator's decision, and names such settings. */
    static Optional<Reason> of(RegisteredInstance instance) {
        String value = instance.registration().traits().metadata().get(METADATA);
        if (value == null || instance.status() != InstanceStatus.UP
                || instance.statusSource() == StatusSource.OVERRIDDEN) {
            return Optional.empty();
        }
        List<String> names = SEPARATOR.splitAsStream(value).map(SETTING::matcher).filter(Matcher::matches)
                .map(setting -> setting.group(1)).distinct().toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Reason(CHECK,
                String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "")
                        + (names.size() == 1 ? " has" : " have") + " no effect",
                null));
    }
}
