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
import org.jspecify.annotations.Nullable;

/** What one instance of an application expects a change of each property to do. */
public record Forecast(List<Group> groups) {
    private static final int VERSION = 1;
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
        ValueWriter writer = new ValueWriter(VERSION).count(groups.size());
        groups.forEach(group -> writer.choice(group.state).optionalText(group.detail).texts(group.names));
        return writer.toBytes();
    }

    static Forecast read(byte[] bytes) {
        ValueReader reader = new ValueReader(bytes, VERSION);
        List<Group> groups = new ArrayList<>();
        for (int left = reader.count("groups"); left > 0; left--) {
            groups.add(new Group(reader.choice("state", State.class), reader.optionalText("detail"),
                    reader.texts("names")));
        }
        return new Forecast(groups);
    }
}
