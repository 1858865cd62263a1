package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A sort order for instances. Ties are ordered by id; instances without the field come last.
 *
 * @param field the field to sort by
 * @param descending whether the greatest comes first
 */
public record InstanceOrder(Field field, boolean descending) {

    /** The order of ids. */
    public static final InstanceOrder BY_ID = new InstanceOrder(Field.ID, false);

    /** The fields to sort by. */
    public enum Field {
        ID, STATUS, ZONE, CLUSTER, VERSION, WEIGHT, REGISTERED_AT
    }

    /**
     * Parses a lower-case field name, with a leading hyphen for descending order.
     *
     * @throws InvalidArgumentException if it is anything else, field {@code sort}
     */
    public static InstanceOrder parse(String text) {
        boolean descending = text.startsWith("-");
        String name = descending ? text.substring(1) : text;
        return Arrays.stream(Field.values()).filter(field -> name(field).equals(name)).findFirst()
                .map(field -> new InstanceOrder(field, descending))
                .orElseThrow(() -> new InvalidArgumentException("sort", text,
                        Arrays.stream(Field.values()).map(InstanceOrder::name)
                                .collect(Collectors.joining(", ", "one of ", ", or one of them after a hyphen"))));
    }

    Comparator<RegisteredInstance> comparator() {
        Comparator<RegisteredInstance> byId = Comparator.comparing(instance -> instance.key().id());
        return switch (field) {
            case ID -> descending ? byId.reversed() : byId;
            case STATUS -> directed(Comparator.comparing(RegisteredInstance::status)).thenComparing(byId);
            case WEIGHT -> directed(Comparator.comparingDouble(RegisteredInstance::weight)).thenComparing(byId);
            case REGISTERED_AT -> directed(Comparator.comparing(RegisteredInstance::registeredAt)).thenComparing(byId);
            case ZONE -> byText(InstanceFilter.Named.ZONE).thenComparing(byId);
            case CLUSTER -> byText(InstanceFilter.Named.CLUSTER).thenComparing(byId);
            case VERSION -> byText(InstanceFilter.Named.VERSION).thenComparing(byId);
        };
    }

    private Comparator<RegisteredInstance> directed(Comparator<RegisteredInstance> ascending) {
        return descending ? ascending.reversed() : ascending;
    }

    private Comparator<RegisteredInstance> byText(InstanceFilter.Attribute attribute) {
        Comparator<String> order = descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
        Comparator<@Nullable String> nullable = Comparator.nullsLast(order);
        return (a, b) -> nullable.compare(attribute.of(a), attribute.of(b));
    }

    private static String name(Field field) {
        return field.name().toLowerCase(Locale.ROOT);
    }
}
