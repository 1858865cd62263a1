package dev.roster.spring.config.load;

import dev.roster.spring.config.ItemName;
import dev.roster.spring.config.load.RosterConfigDataResource.Demand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationNotFoundException;
import org.springframework.boot.context.config.ConfigDataNotFoundAction;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Puts the property sources of imported items into an environment, and replaces them without touching any other. Every
 * item has at least an empty one, which keeps its place for a later version.
 */
public final class ItemSources {

    /** The prefix of locations and of property source names. */
    public static final String PREFIX = "roster:";
    /** The name of an empty property source that must stay before all others. */
    public static final String READS = "rosterPropertyReads";

    private final ImportedItems items;
    private final Set<ItemName> required = ConcurrentHashMap.newKeySet();

    public ItemSources(ImportedItems items) {
        this.items = items;
    }

    static String nameOf(ItemName item) {
        return PREFIX + item.namespace() + "/" + item.name();
    }

    /** Returns the item of a property source; null if it is not from Roster. */
    public static @Nullable ItemName itemOf(PropertySource<?> source) {
        String name = source.getName();
        if (!name.startsWith(PREFIX)) {
            return null;
        }
        // Boot appends this when an item has several documents.
        int document = name.indexOf(" (document #");
        return ItemName.parse(name.substring(PREFIX.length(), document < 0 ? name.length() : document), "");
    }

    public static boolean isOfItem(PropertySource<?> source) {
        return source.getName().startsWith(PREFIX);
    }

    public static List<PropertySource<?>> of(ItemName item, ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream().filter(source -> item.equals(itemOf(source))).toList();
    }

    /**
     * Loads the items of some locations. An item that is imported twice keeps its higher place.
     *
     * @param places the locations, by the name of the property source before which their items go; the highest first
     * @throws ConfigDataLocationNotFoundException if a location that is not optional cannot be loaded
     */
    public void insert(Map<String, ConfigDataLocation> places, ConfigurableEnvironment environment, Log log) {
        Map<String, List<RosterConfigDataResource>> resources = new HashMap<>();
        boolean lenient = Binder.get(environment).bind("spring.config.on-not-found", ConfigDataNotFoundAction.class)
                .orElse(null) == ConfigDataNotFoundAction.IGNORE;
        places.forEach((place, location) -> resources.put(place,
                RosterConfigDataResource.allOf(location, items, environment)));
        items.starts().useProfiles(List.of(environment.getActiveProfiles()));
        resources.values().stream().flatMap(List::stream).forEach(resource -> items.prefetch(resource.item()));

        ItemLoader loader = new ItemLoader(items, environment, log);
        Set<ItemName> inserted = new HashSet<>();
        places.forEach((place, location) -> {
            boolean optional = lenient || location.isOptional();
            List<RosterConfigDataResource> highestFirst = new ArrayList<>(resources.getOrDefault(place, List.of()));
            Collections.reverse(highestFirst);
            for (RosterConfigDataResource resource : highestFirst) {
                if (!optional && resource.demand() == Demand.ITEM) {
                    required.add(resource.item());
                }
                if (inserted.add(resource.item())) {
                    load(loader, resource, location, optional)
                            .forEach(source -> environment.getPropertySources().addBefore(place, source));
                }
            }
        });
    }

    /**
     * Replaces the property sources of an item by those of the version to use.
     *
     * @param strict whether an item that was imported by name must still exist
     */
    public void reload(ItemName item, ConfigurableEnvironment environment, Log log, boolean strict) {
        List<PropertySource<?>> stale = of(item, environment);
        boolean needed = strict && required.contains(item);
        List<PropertySource<?>> fresh = load(new ItemLoader(items, environment, log),
                new RosterConfigDataResource(item, needed ? Demand.ITEM : Demand.NOTHING),
                Objects.requireNonNull(ConfigDataLocation.of(nameOf(item))), false);
        if (stale.isEmpty()) {
            // Another refresher has removed them with their import.
            return;
        }
        // The old ones go last, so that a concurrent reader never misses a property.
        MutablePropertySources target = environment.getPropertySources();
        String previous = null;
        for (PropertySource<?> source : fresh) {
            if (target.contains(source.getName())) {
                target.replace(source.getName(), source);
            } else if (previous == null) {
                target.addBefore(stale.get(0).getName(), source);
            } else {
                target.addAfter(previous, source);
            }
            previous = source.getName();
        }
        // Property sources are equal by name.
        stale.stream().filter(source -> !fresh.contains(source)).forEach(source -> target.remove(source.getName()));
    }

    private static List<PropertySource<?>> load(ItemLoader loader, RosterConfigDataResource resource,
            ConfigDataLocation location, boolean optional) {
        List<PropertySource<?>> documents = List.of();
        try {
            documents = loader.load(resource);
        } catch (ConfigDataResourceNotFoundException e) {
            if (!optional) {
                throw new ConfigDataLocationNotFoundException(location,
                        "Config data resource '" + resource + "' via location '" + location + "' cannot be found",
                        e.getCause());
            }
        }
        return documents.isEmpty() ? List.of(new MapPropertySource(nameOf(resource.item()), Map.of())) : documents;
    }
}
