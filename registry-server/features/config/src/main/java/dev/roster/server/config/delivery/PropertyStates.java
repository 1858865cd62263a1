package dev.roster.server.config.delivery;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a client reports about the properties of one item. The list may be cut to save memory; the other components
 * always describe the whole report, so that a cut list never looks like success.
 *
 * @param worst the most urgent state
 * @param version the newest version that changed a property in that state, 0 if none did
 * @param overriddenVersion the newest version that changed an overridden property, 0 if none did
 * @param total how many properties were reported
 * @param listed the most urgent of them, in that order
 */
public record PropertyStates(DeliveryState worst, long version, long overriddenVersion, int total,
        List<Property> listed) {

    /** Limit (Configuration): Property states reported for an item. */
    public static final int MAX_PROPERTIES = 100;

    /** The states of a client that does not report on properties. */
    public static final PropertyStates NOT_REPORTED = new PropertyStates(DeliveryState.LOADED, 0, 0, 0, List.of());

    private static final Comparator<Property> ORDER = Comparator.comparing(Property::state)
            .thenComparing(Comparator.comparingLong(Property::version).reversed()).thenComparing(Property::name);

    public PropertyStates {
        listed = List.copyOf(listed);
    }

    /** Sorts reported properties. Rejects too many and duplicates with {@link InvalidArgumentException}. */
    public static PropertyStates of(List<Property> properties) {
        if (properties.size() > MAX_PROPERTIES) {
            throw new InvalidArgumentException("properties", properties.size() + " properties",
                    "at most " + MAX_PROPERTIES + " properties, the most urgent ones");
        }
        Set<String> names = new HashSet<>();
        for (Property property : properties) {
            if (!names.add(property.name())) {
                throw new InvalidArgumentException("properties", property.name(), "each property once");
            }
        }
        List<Property> sorted = properties.stream().sorted(ORDER).toList();
        long overridden = sorted.stream().filter(one -> one.state() == DeliveryState.OVERRIDDEN)
                .mapToLong(Property::version).max().orElse(0);
        return sorted.isEmpty()
                ? new PropertyStates(DeliveryState.IN_EFFECT, 0, 0, 0, sorted)
                : new PropertyStates(sorted.getFirst().state(), sorted.getFirst().version(), overridden,
                        sorted.size(), sorted);
    }

    /** Returns these states with nothing in effect. A report does not say which properties a rotation changes. */
    PropertyStates unconfirmed() {
        return new PropertyStates(worst.compareTo(DeliveryState.UNKNOWN) < 0 ? worst : DeliveryState.UNKNOWN, version,
                overriddenVersion, total, listed.stream().map(one -> one.state() == DeliveryState.IN_EFFECT
                        ? new Property(one.name(), DeliveryState.UNKNOWN, "a rotation has not been applied",
                                one.version())
                        : one)
                        .sorted(ORDER).toList());
    }

    /** Returns the approximate size of the list in characters. */
    int size() {
        return listed.stream().mapToInt(Property::size).sum();
    }

    /** Returns these states with the list cut to a {@link #size}. */
    PropertyStates cutTo(int size) {
        List<Property> kept = new ArrayList<>();
        int left = size;
        for (Property property : listed) {
            left -= property.size();
            if (left < 0) {
                return new PropertyStates(worst, version, overriddenVersion, total, kept);
            }
            kept.add(property);
        }
        return this;
    }

    /**
     * The state of one property.
     *
     * @param name 1 to {@value #MAX_CHARACTERS} characters
     * @param state what its value does
     * @param detail the bean, source or reason; up to {@value #MAX_CHARACTERS} characters, null if there is none
     * @param version the version that changed it last, 0 if it has not changed since the client started
     */
    public record Property(String name, DeliveryState state, @Nullable String detail, long version) {

        /** Maximum length of the name and the detail. */
        public static final int MAX_CHARACTERS = 500;

        /** Charged for the objects that hold the texts, so that short names cannot escape the budget. */
        private static final int OVERHEAD = 50;

        /** Rejects a blank name, overlong texts and a negative version with {@link InvalidArgumentException}. */
        public Property {
            if (name.isBlank() || name.length() > MAX_CHARACTERS) {
                throw new InvalidArgumentException("name", name, "1 to " + MAX_CHARACTERS + " characters");
            }
            if (detail != null && detail.length() > MAX_CHARACTERS) {
                throw new InvalidArgumentException("detail", detail, "at most " + MAX_CHARACTERS + " characters");
            }
            if (version < 0) {
                throw new InvalidArgumentException("version", version, "the number of a version, or 0 for none");
            }
        }

        private int size() {
            return OVERHEAD + name.length() + (detail == null ? 0 : detail.length());
        }
    }
}
