package dev.roster.spring.config.usage;

import dev.roster.spring.config.ItemName;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.PropertyValues;
import dev.roster.spring.config.load.ItemSources;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyCaching;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The property sources of an environment at one time: what each item sets, which source wins, and what refers to what.
 * A list counts as one property, since Boot takes it from one source as a whole. Not thread-safe.
 */
public final class PropertyLayers {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    private static final ConfigurationPropertyName FIRST_ELEMENT = ConfigurationPropertyName.of("[0]");
    /** Such as <code>{sm4}…</code> or {@code ENC(…)}. */
    private static final Pattern ENCODED = Pattern
            .compile("\\{[\\w-]+}.+|\\w+\\(.+\\)|(?i:base64|enc\\w*|cipher)[:@].+");
    private static final Map<String, String> GIVEN_AT_LAUNCH = Map.of(
            StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, "an environment variable",
            StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, "a system property",
            CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME, "the command line");

    private final List<Layer> layers = new ArrayList<>();
    private final ConfigurableEnvironment resolver = new AbstractEnvironment() {};
    private final Map<ItemName, Map<ConfigurationPropertyName, Setting>> items = new LinkedHashMap<>();
    private final NameIndex<Reference> references = new NameIndex<>();
    private final ConfigurationPropertyCaching caching;

    // Callers ask several questions about one property in a row.
    private @Nullable ConfigurationPropertyName lastAsked;
    private @Nullable Layer lastWinner;

    /**
     * A property as one source sets it.
     *
     * @param spelling its name as written there
     * @param values its value with placeholders; of a list, the values of all elements
     */
    public record Setting(String spelling, Map<ConfigurationPropertyName, String> values) {}

    /** A source, with its item if it is from Roster. */
    private record Layer(String name, ConfigurationPropertySource properties, @Nullable ItemName item) {}

    /** A property whose value in a source has a placeholder. */
    private record Reference(ConfigurationPropertyName property, Layer layer) {}

    public PropertyLayers(List<PropertySource<?>> sources) {
        for (PropertySource<?> source : sources) {
            ConfigurationPropertySource properties = source.getName().equals(ItemSources.READS)
                    ? null
                    : ConfigurationPropertySource.from(source);
            if (properties != null) {
                add(source, new Layer(source.getName(), properties, ItemSources.itemOf(source)));
            }
        }
        ConfigurationPropertySources.attach(resolver);
        // Otherwise Boot lists the names of a mutable source again for every property that it does not have.
        caching = ConfigurationPropertyCaching.get(layers.stream().map(Layer::properties).toList());
        caching.enable();
    }

    private void add(PropertySource<?> source, Layer layer) {
        layers.add(layer);
        resolver.getPropertySources().addLast(source);
        if (source instanceof EnumerablePropertySource<?> enumerable) {
            settings(enumerable, layer.item() != null).forEach((name, setting) -> {
                if (layer.item() != null) {
                    items.computeIfAbsent(layer.item(), item -> new LinkedHashMap<>()).putIfAbsent(name, setting);
                }
                setting.values().values().stream().filter(text -> text.contains("${"))
                        .forEach(text -> references.addReferences(text, new Reference(name, layer)));
            });
        }
    }

    private static Map<ConfigurationPropertyName, Setting> settings(EnumerablePropertySource<?> source, boolean all) {
        boolean variables = source.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        Set<String> lists = Arrays.stream(source.getPropertyNames()).filter(name -> name.contains("[0]"))
                .map(name -> name.substring(0, name.indexOf("[0]"))).collect(Collectors.toSet());
        Map<ConfigurationPropertyName, Setting> settings = new LinkedHashMap<>();
        for (String name : source.getPropertyNames()) {
            String value = String.valueOf(PropertyValues.read(source, name));
            if (all || value.contains("${")) {
                String spelling = variables ? name.replace('_', '.') : withoutIndex(name, lists);
                settings.computeIfAbsent(PropertyNames.of(spelling), key -> new Setting(spelling, new HashMap<>()))
                        .values().put(PropertyNames.of(name), value);
            }
        }
        return settings;
    }

    private static String withoutIndex(String name, Set<String> lists) {
        for (Matcher index = INDEX.matcher(name); index.find();) {
            if (lists.contains(name.substring(0, index.start()))) {
                return name.substring(0, index.start());
            }
        }
        return name;
    }

    /** Returns the items that set something. */
    public Set<ItemName> items() {
        return items.keySet();
    }

    public Map<ConfigurationPropertyName, Setting> settingsOf(ItemName item) {
        return items.getOrDefault(item, Map.of());
    }

    public boolean isSet(ConfigurationPropertyName property) {
        return winner(property) != null;
    }

    /** Returns whether the source that wins sets the property itself, and not only elements of it. */
    boolean hasValue(ConfigurationPropertyName property) {
        Layer winner = winner(property);
        return winner != null && winner.properties().getConfigurationProperty(property) != null;
    }

    private @Nullable Layer winner(ConfigurationPropertyName property) {
        if (property.isEmpty()) {
            return null;
        }
        if (!Objects.equals(property, lastAsked)) {
            lastWinner = findWinner(property);
            lastAsked = property;
        }
        return lastWinner;
    }

    private @Nullable Layer findWinner(ConfigurationPropertyName property) {
        for (Layer layer : layers) {
            if (layer.properties().getConfigurationProperty(property) != null
                    || hasList(layer.properties(), property)) {
                return layer;
            }
        }
        return null;
    }

    private static boolean hasList(ConfigurationPropertySource source, ConfigurationPropertyName property) {
        if (source.containsDescendantOf(property) == ConfigurationPropertyState.ABSENT) {
            return false;
        }
        ConfigurationPropertyName first = property.append(FIRST_ELEMENT);
        return source.getConfigurationProperty(first) != null
                || source.containsDescendantOf(first) == ConfigurationPropertyState.PRESENT;
    }

    /**
     * Describes the source that wins over an item, null if none does.
     *
     * @param byItems whether other items count
     */
    @Nullable
    public String overrider(ItemName item, ConfigurationPropertyName property, boolean byItems) {
        Layer winner = winner(property);
        if (winner == null || item.equals(winner.item())) {
            return null;
        }
        if (winner.item() != null) {
            return byItems ? "item '" + winner.item().shownIn(item.namespace()) + "'" : null;
        }
        return isDecodedBy(winner, settingsOf(item).get(property)) ? null : describe(winner);
    }

    /** Returns whether the application gets a property from an item. */
    public boolean isFromItem(ConfigurationPropertyName property) {
        Layer winner = winner(property);
        return winner != null && winner.item() != null;
    }

    /** Libraries put the decrypted values into a source of their own, above all others. */
    private static boolean isDecodedBy(Layer winner, @Nullable Setting setting) {
        return setting != null && !GIVEN_AT_LAUNCH.containsKey(winner.name())
                && setting.values().values().stream().anyMatch(ENCODED.asMatchPredicate());
    }

    /** Describes the source that would win if an item set the property, null if none would. */
    @Nullable
    public String overriderOfItems(ConfigurationPropertyName property) {
        Layer winner = winner(property);
        return winner != null && winner.item() == null
                && items.values().stream().noneMatch(item -> isDecodedBy(winner, item.get(property)))
                && layers.stream()
                        .takeWhile(layer -> layer.item() == null && !layer.name().startsWith("Config resource ")
                                && !layer.name().equals("defaultProperties"))
                        .anyMatch(winner::equals) ? describe(winner) : null;
    }

    private static String describe(Layer winner) {
        return GIVEN_AT_LAUNCH.getOrDefault(winner.name(), "property source '" + winner.name() + "'");
    }

    /** Returns the value that the application gets, by element if it is a list; empty if the property is not set. */
    public Map<ConfigurationPropertyName, String> valueOf(ConfigurationPropertyName property) {
        Map<ConfigurationPropertyName, String> values = textOf(property);
        values.replaceAll((name, text) -> PropertyValues.resolve(text, resolver));
        return values;
    }

    /** As {@link #valueOf}, with the placeholders as they are written. */
    public Map<ConfigurationPropertyName, String> textOf(ConfigurationPropertyName property) {
        // This is also asked of earlier layers, whose mutable sources may have other names by now.
        caching.clear();
        lastAsked = null;
        Layer winner = winner(property);
        Map<ConfigurationPropertyName, String> values = new HashMap<>();
        if (winner == null) {
            return values;
        }
        List<ConfigurationPropertyName> names = winner.properties().getConfigurationProperty(property) == null
                && winner.properties() instanceof IterableConfigurationPropertySource iterable
                        ? iterable.stream().filter(name -> PropertyNames.isOrIndexes(name, property)).toList()
                        : List.of(property);
        for (ConfigurationPropertyName name : names) {
            ConfigurationProperty found = winner.properties().getConfigurationProperty(name);
            if (found != null) {
                values.put(name, found.getValue().toString());
            }
        }
        return values;
    }

    /** Returns a property, and all that refer to it by placeholders, directly or not. */
    public Set<ConfigurationPropertyName> withReferrers(ConfigurationPropertyName property) {
        Set<ConfigurationPropertyName> found = new LinkedHashSet<>();
        addWithReferrers(property, found);
        return found;
    }

    private void addWithReferrers(ConfigurationPropertyName property, Set<ConfigurationPropertyName> found) {
        if (found.add(property)) {
            references.find(property).stream()
                    .filter(reference -> reference.layer().equals(winner(reference.property())))
                    .forEach(reference -> addWithReferrers(reference.property(), found));
        }
    }
}
