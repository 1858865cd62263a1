package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.name.FreeText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Service-level settings. They are optional: a service exists while it has an instance.
 *
 * @param protectionThreshold share of healthy instances, 0 to 1, below which lookups return failed ones too, because
 *     the checks are then probably wrong; 0 disables this
 * @param owner who is responsible, 1 to {@value #MAX_OWNER_CHARACTERS} characters, or null
 * @param persistent whether it stays when it has no instance
 * @param metadata free text by name, with the bounds of {@link dev.roster.server.registry.instance.Traits#metadata}
 * @param selectors named filters in the syntax of {@link InstanceFilter#parse}, up to {@value #MAX_SELECTORS}
 * @param slowStart time for a newly healthy instance to reach its full weight, {@link #MIN_SLOW_START} to
 *     {@link #MAX_SLOW_START}; zero disables it
 * @param flapping the flap detection rules
 */
public record ServiceDefinition(double protectionThreshold, @Nullable String owner, boolean persistent,
        Map<String, String> metadata, Map<String, String> selectors, Duration slowStart, FlapRules flapping) {

    /**
     * Limit (Service discovery): Shortest slow start.
     *
     * <p>No connection warms up in less time.
     */
    public static final Duration MIN_SLOW_START = Duration.ofSeconds(1);

    /** Limit (Service discovery): Longest slow start. */
    public static final Duration MAX_SLOW_START = Duration.ofHours(1);

    /**
     * Limit (Service discovery): Characters of a service's owner.
     *
     * <p>A name, a team, an address.
     */
    public static final int MAX_OWNER_CHARACTERS = 200;

    /**
     * Limit (Service discovery): Selectors of a service.
     *
     * <p>Kept small, because consumers must know selectors by name.
     */
    public static final int MAX_SELECTORS = 16;

    private static final NameForm SELECTOR_NAME = NameForm.of("._-", 63);

    /** The settings of an undefined service. */
    public static final ServiceDefinition DEFAULT = new ServiceDefinition(0, null, false, Map.of(), Map.of());

    /** Rejects out-of-range values with {@link InvalidArgumentException}, which names the field. */
    public ServiceDefinition {
        if (!(protectionThreshold >= 0 && protectionThreshold <= 1)) {
            throw new InvalidArgumentException("protectionThreshold", protectionThreshold, "0 to 1");
        }
        if (owner != null && owner.isBlank()) {
            throw new InvalidArgumentException("owner", owner, "1 to " + MAX_OWNER_CHARACTERS + " characters");
        }
        FreeText.checkText("owner", owner, MAX_OWNER_CHARACTERS);
        Map<String, String> ofUser = new HashMap<>(metadata);
        ofUser.keySet().removeAll(CanaryShareEntry.NAMES);
        FreeText.checkMetadata(ofUser);
        metadata = Map.copyOf(metadata);
        checkSelectors(selectors);
        selectors = Map.copyOf(selectors);
        if (!slowStart.isZero()
                && (slowStart.compareTo(MIN_SLOW_START) < 0 || slowStart.compareTo(MAX_SLOW_START) > 0)) {
            throw new InvalidArgumentException("slowStart", slowStart,
                    "PT0S, or PT1S to PT1H (1 hour), as an ISO 8601 duration");
        }
    }

    /** Creates a definition without slow start and with the default flap rules. */
    public ServiceDefinition(double protectionThreshold, @Nullable String owner, boolean persistent,
            Map<String, String> metadata, Map<String, String> selectors) {
        this(protectionThreshold, owner, persistent, metadata, selectors, Duration.ZERO, FlapRules.DEFAULT);
    }

    private static void checkSelectors(Map<String, String> selectors) {
        if (selectors.size() > MAX_SELECTORS) {
            throw new InvalidArgumentException("selectors", selectors.size() + " entries",
                    "at most " + MAX_SELECTORS + " entries");
        }
        selectors.forEach((name, filter) -> {
            if (!SELECTOR_NAME.accepts(name)) {
                throw new InvalidArgumentException("selectors", name,
                        "names of 1 to 63 letters, digits, dots, hyphens and underscores,"
                                + " beginning and ending with a letter or a digit");
            }
            InstanceFilter.parse("selectors." + name, filter);
        });
    }
}
