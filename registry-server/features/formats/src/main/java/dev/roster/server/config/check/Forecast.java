package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one instance of an application expects a change of each property to do.
 *
 * @param needs null if it has not reported them
 */
public record Forecast(List<Group> groups, @Nullable Needs needs) {
    private static final int VERSION = 2;
    private static final int MAX_ITEMS = 100;
    private static final int MAX_REQUIRED = 500;
    private static final int MAX_NAMES = 5_000;
    private static final int MAX_CHARACTERS = 250_000;
    private static final int MAX_TEXT = 500;

    /** List indexes, since a list counts as one property, and the suffix of a later document in a comparison. */
    private static final Pattern SUFFIX = Pattern.compile("\\[\\d+].*| #\\d+$");

    /** The state of a property after a change. Stored by name. */
    public enum State {
        REJECTED, NEEDS_RESTART, OVERRIDDEN, UNKNOWN, NOT_USED, IN_EFFECT
    }

    /** Properties with the same outcome. A name that ends in {@code .*} stands for all below it. */
    public record Group(State state, @Nullable String detail, List<String> names) {}

    /**
     * What the items must provide for a start.
     *
     * @param items as {@code namespace/item}; later ones take precedence
     */
    public record Needs(List<String> items, List<String> profiles, List<Required> properties) {

        /** Rejects what is beyond the limits with {@link InvalidArgumentException}. */
        public Needs {
            if (items.size() > MAX_ITEMS || profiles.size() > MAX_ITEMS || properties.size() > MAX_REQUIRED) {
                throw new InvalidArgumentException("requirements", properties.size() + " properties",
                        "at most " + MAX_REQUIRED + " properties, and " + MAX_ITEMS + " items and profiles");
            }
            Stream.of(items.stream(), profiles.stream(), properties.stream().flatMap(
                    one -> Stream.concat(Stream.of(one.name, one.by), Stream.ofNullable(one.through))))
                    .flatMap(texts -> texts).forEach(text -> length("requirements", text));
        }
    }

    /**
     * A property that a start needs.
     *
     * @param through the property whose placeholder names it; null if it is needed in any case
     */
    public record Required(String name, String by, @Nullable String through) {}

    /** Rejects a forecast beyond the limits with {@link InvalidArgumentException}. */
    public Forecast {
        int names = 0;
        long characters = 0;
        for (Group group : groups) {
            if (group.names.isEmpty()) {
                throw new InvalidArgumentException("names", "[]", "at least one name in each group");
            }
            names += group.names.size();
            characters += group.detail == null ? 0 : length("detail", group.detail);
            characters += group.names.stream().mapToLong(name -> length("names", name)).sum();
        }
        if (names > MAX_NAMES || characters > MAX_CHARACTERS) {
            throw new InvalidArgumentException("groups", names + " names and " + characters + " characters",
                    "at most " + MAX_NAMES + " names and " + MAX_CHARACTERS + " characters");
        }
    }

    private static int length(String field, @Nullable String text) {
        if (text == null || text.isBlank() || text.length() > MAX_TEXT) {
            throw new InvalidArgumentException(field, text, "1 to " + MAX_TEXT + " characters");
        }
        return text.length();
    }

    /** Returns the group of each property that it covers, in any spelling. */
    Map<String, Group> of(List<String> properties) {
        Map<String, Group> byName = new HashMap<>();
        groups.forEach(group -> group.names.forEach(name -> byName.putIfAbsent(identity(name), group)));
        Map<String, Group> found = new HashMap<>();
        properties.forEach(property -> find(byName, identity(property)).ifPresent(group -> found.put(property, group)));
        return found;
    }

    private static Optional<Group> find(Map<String, Group> byName, String name) {
        Group group = byName.get(name);
        // Keys in brackets follow other rules than their siblings.
        int dot = name.contains("[") ? -1 : name.lastIndexOf('.', MAX_TEXT);
        for (; group == null && dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
            group = byName.get(name.substring(0, dot) + ".*");
        }
        return Optional.ofNullable(group);
    }

    private static String identity(String name) {
        return SUFFIX.matcher(name).replaceFirst("").toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    byte[] write() {
        ValueWriter writer = new ValueWriter(format()).count(groups.size());
        groups.forEach(group -> writer.choice(group.state).optionalText(group.detail).texts(group.names));
        if (needs != null) {
            writer.texts(needs.items).texts(needs.profiles).count(needs.properties.size());
            needs.properties.forEach(one -> writer.text(one.name).text(one.by).optionalText(one.through));
        }
        return writer.toBytes();
    }

    int format() {
        return needs == null ? 1 : VERSION;
    }

    static Forecast read(byte[] bytes) {
        ValueReader reader = new ValueReader(bytes, VERSION);
        List<Group> groups = new ArrayList<>();
        for (int left = reader.count("groups"); left > 0; left--) {
            groups.add(new Group(reader.choice("state", State.class), reader.optionalText("detail"),
                    reader.texts("names")));
        }
        if (reader.version() == 1) {
            return new Forecast(groups, null);
        }
        List<String> items = reader.texts("items");
        List<String> profiles = reader.texts("profiles");
        List<Required> required = new ArrayList<>();
        for (int left = reader.count("required"); left > 0; left--) {
            required.add(new Required(reader.text("name"), reader.text("by"), reader.optionalText("through")));
        }
        return new Forecast(groups, new Needs(items, profiles, required));
    }
}
