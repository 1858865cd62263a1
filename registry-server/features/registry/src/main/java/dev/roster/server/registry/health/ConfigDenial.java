package dev.roster.server.registry.health;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredInstance.StatusSource;
import dev.roster.server.registry.health.HealthEvaluator.Reason;
import dev.roster.server.registry.instance.InstanceStatus;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives a warning from the metadata in which the starter names the configuration items that it may not read. The
 * instance's status stays up, since some protocols give an instance with status warning less traffic or none.
 */
final class ConfigDenial {

    /** What the service report gives as the check. */
    private static final String CHECK = "config-access";
    private static final String METADATA = "roster.config.denied";
    private static final int MAX_NAMED = 5;
    private static final Pattern COMMA = Pattern.compile(",");
    private static final Pattern ITEM = Pattern
            .compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

    private ConfigDenial() {}

    /** Returns the warning of an instance that is up, not by an operator's decision, and names denied items. */
    static Optional<Reason> of(RegisteredInstance instance) {
        String value = instance.registration().traits().metadata().get(METADATA);
        if (value == null || instance.status() != InstanceStatus.UP
                || instance.statusSource() == StatusSource.OVERRIDDEN) {
            return Optional.empty();
        }
        List<String> items = COMMA.splitAsStream(value).filter(ITEM.asMatchPredicate()).distinct().toList();
        if (items.isEmpty()) {
            return Optional.empty();
        }
        String grants = items.stream().limit(MAX_NAMED).map(ConfigDenial::grant).collect(Collectors.joining(", "));
        return Optional.of(new Reason(CHECK, "access to configuration is denied; it needs reader on " + grants
                + (items.size() > MAX_NAMED ? " and " + (items.size() - MAX_NAMED) + " more" : ""), null));
    }

    private static String grant(String item) {
        int slash = item.indexOf('/');
        return "items/" + item.substring(slash + 1) + (slash < 0 ? "" : " in namespace " + item.substring(0, slash));
    }
}
