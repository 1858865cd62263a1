package dev.roster.server.config.gray;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.InvalidArgumentException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a client that gray releases select on.
 *
 * @param instance the instance id, 1 to 128 letters, digits, dots, colons, hyphens and underscores; null if not given
 * @param address IP address, null if not known
 * @param labels at most {@value #MAX_LABELS}
 * @param subscriber the name of its stream, null if it has none. A starter names its stream after its id in the
 *     registry, with the service and a colon before an id that may not be unique
 */
public record GrayClient(@Nullable String instance, @Nullable String address, Map<String, String> labels,
        @Nullable String subscriber) {

    /** Limit (Configuration): Labels of a client or a gray release's step. */
    public static final int MAX_LABELS = 20;

    /** Limit (Configuration): Characters of a client's label value. */
    public static final int MAX_LABEL_CHARACTERS = 128;

    /** A client that no gray release selects. */
    public static final GrayClient UNKNOWN = new GrayClient(null, null, Map.of());

    private static final Pattern INSTANCE = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._/-]{0,61}[A-Za-z0-9])?");

    /** Rejects invalid attributes with {@link InvalidArgumentException}, naming the field. */
    public GrayClient {
        if (instance != null) {
            checkInstance("instance", instance);
        }
        if (address != null) {
            parse(address);
        }
        checkLabels(labels);
        labels = Map.copyOf(labels);
    }

    /** Creates a client without a named stream. */
    public GrayClient(@Nullable String instance, @Nullable String address, Map<String, String> labels) {
        this(instance, address, labels, null);
    }

    /** Returns this client with the name of its stream. One that gives no instance id stays unnamed. */
    public GrayClient withSubscriber(@Nullable String name) {
        return instance == null ? this : new GrayClient(instance, address, labels, name);
    }

    /** Returns whether it is known only by its address, as the clients of Nacos and Apollo are. These never report. */
    boolean isForeign() {
        return instance != null && instance.equals(address);
    }

    /** Returns whether one of the ids is its instance id, or its id in the registry. */
    boolean isAmong(Set<String> ids) {
        if (instance != null && ids.contains(instance)) {
            return true;
        }
        if (subscriber == null) {
            return false;
        }
        String service = labels.get("application") + ":";
        return ids.contains(subscriber)
                || (subscriber.startsWith(service) && ids.contains(subscriber.substring(service.length())));
    }

    /** Returns a client whose address is also its instance id. Invalid attributes are dropped. */
    public static GrayClient at(String address, Map<String, String> labels) {
        Map<String, String> allowed = labels.entrySet().stream()
                .filter(label -> LABEL.matcher(label.getKey()).matches()
                        && label.getValue().length() <= MAX_LABEL_CHARACTERS)
                .sorted(Map.Entry.comparingByKey()).limit(MAX_LABELS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        try {
            String plain = InetAddress.ofLiteral(address).getHostAddress();
            return new GrayClient(INSTANCE.matcher(plain).matches() ? plain : null, plain, allowed);
        } catch (IllegalArgumentException e) {
            return new GrayClient(null, null, allowed);
        }
    }

    static void checkInstance(String field, String instance) {
        if (!INSTANCE.matcher(instance).matches()) {
            throw new InvalidArgumentException(field, instance, "1 to 128 letters, digits, dots, colons, hyphens and"
                    + " underscores, beginning and ending with a letter or a digit");
        }
    }

    static void checkLabels(Map<String, String> labels) {
        if (labels.size() > MAX_LABELS) {
            throw new InvalidArgumentException("labels", labels.size() + " labels", "at most " + MAX_LABELS);
        }
        labels.forEach((name, value) -> {
            if (!LABEL.matcher(name).matches()) {
                throw new InvalidArgumentException("labels", name, "names of 1 to 63 letters, digits, dots, slashes,"
                        + " hyphens and underscores, beginning and ending with a letter or a digit");
            }
            if (value.length() > MAX_LABEL_CHARACTERS) {
                throw new InvalidArgumentException("labels", value,
                        "values of at most " + MAX_LABEL_CHARACTERS + " characters");
            }
        });
    }

    private static byte[] parse(String address) {
        try {
            return InetAddress.ofLiteral(address).getAddress();
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException("address", address, "an IP address, such as 10.0.0.7");
        }
    }

    /** Returns whether the address is known and in one of some ranges. */
    boolean isIn(Iterable<AddressRange> ranges) {
        if (address != null) {
            byte[] bytes = parse(address);
            for (AddressRange range : ranges) {
                if (range.contains(bytes)) {
                    return true;
                }
            }
        }
        return false;
    }
}
