package dev.roster.spring.config.startup;

import dev.roster.api.config.ConfigClient;
import dev.roster.internal.LocalHost;
import dev.roster.spring.config.load.ImportedItems;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * Who the application is to reports and gray releases: known before there are beans, and the same after a restart where
 * it can be.
 *
 * @param givenId null if no property sets one
 * @param port the configured {@code server.port}
 */
record ConfigIdentity(String application, @Nullable String givenId, String port, Map<String, String> labels) {

    private static final String ZONE = "zone";
    private static final int MAX_CHARACTERS = 128;

    static ConfigIdentity of(String application, Binder binder) {
        Map<String, String> labels = new TreeMap<>();
        labels.put(ImportedItems.APPLICATION_LABEL, application);
        binder.bind("roster.discovery.zone", String.class).ifBound(zone -> labels.put(ZONE, zone));
        binder.bind("roster.config.labels", Bindable.mapOf(String.class, String.class)).ifBound(labels::putAll);
        String given = binder.bind("roster.config.instance-id", String.class)
                .orElse(binder.bind("roster.discovery.instance-id", String.class).orElse(null));
        return new ConfigIdentity(application, given,
                given == null ? binder.bind("server.port", String.class).orElseGet(() -> "8080") : "", labels);
    }

    /**
     * Returns the identity of this process.
     *
     * @param unique makes an id differ from those of other processes on this host
     */
    ConfigClient resolve(UnaryOperator<String> unique) {
        if (givenId != null) {
            return new ConfigClient(allowed(givenId), null, labels);
        }
        String prefix = application + ":" + LocalHost.name() + ":";
        // A port that is chosen at the start does not tell two instances on one host apart.
        return new ConfigClient(allowed(port.equals("0") ? prefix + UUID.randomUUID() : unique.apply(prefix + port)),
                null, labels);
    }

    private static String allowed(String id) {
        String clean = id.replaceAll("[^A-Za-z0-9.:_-]", "-").replaceAll("^[^A-Za-z0-9]+|[^A-Za-z0-9]+$", "");
        String end = clean.length() <= MAX_CHARACTERS ? clean : clean.substring(clean.length() - MAX_CHARACTERS);
        String begun = end.replaceAll("^[^A-Za-z0-9]+", "");
        return begun.isEmpty() ? "instance" : begun;
    }
}
