package dev.roster.server.registry.health;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.instance.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * The ids and addresses of the instances of a service, as one text. So 100,000 instances take a few megabytes, and are searched without
 * being decoded.
 *
 * @param lines {@code id host:port} for each instance, in lower case
 */
public record InstanceAddresses(String lines) {

    static InstanceAddresses of(List<RegisteredInstance> instances) {
        return new InstanceAddresses(instances.stream().map(InstanceAddresses::line).collect(Collectors.joining()));
    }

    /** Returns whether the instance's id or address contains a lower-case text. */
    public static boolean has(RegisteredInstance instance, String text) {
        return new InstanceAddresses(line(instance)).count(text) > 0;
    }

    /** Counts the instances whose id or address contains a lower-case text. */
    public int count(String text) {
        if (text.isEmpty() || text.contains(" ") || text.contains("\n")) {
            return 0;
        }
        int count = 0;
        for (int at = lines.indexOf(text); at >= 0; at = lines.indexOf(text, lines.indexOf('\n', at))) {
            count++;
        }
        return count;
    }

    /** Visits the id and host of each instance, in lower case. */
    public void forEach(BiConsumer<String, String> idAndHost) {
        lines.lines().forEach(line -> {
            int space = line.indexOf(' ');
            idAndHost.accept(line.substring(0, space), line.substring(space + 1, line.lastIndexOf(':')));
        });
    }

    private static String line(RegisteredInstance instance) {
        Endpoint endpoint = instance.registration().endpoint();
        return (instance.key().id() + " " + endpoint.host() + ':' + endpoint.port() + '\n').toLowerCase(Locale.ROOT);
    }
}
