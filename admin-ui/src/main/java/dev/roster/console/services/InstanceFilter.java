package dev.roster.console.services;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.routing.InstanceLabels;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Which instances of a service its page shows, and an action on "all" means. Null and empty parts choose all.
 *
 * @param q what id, address, version, zone, a tag or an entry of the metadata contains, whatever the case
 * @param show {@code attention}, or a status in lower case
 */
public record InstanceFilter(@Nullable String q, @Nullable String show, @Nullable String version,
        @Nullable String zone) {
    static final String ATTENTION = "attention";

    /** Whether it chooses an instance. */
    public boolean shows(Instance instance) {
        return (ATTENTION.equals(show)
                ? new InstanceRow(instance).needsAttention()
                : is(show, label(instance.status())))
                && is(version, InstanceLabels.of(instance).version()) && is(zone, instance.zone())
                && contains(instance);
    }

    static String label(InstanceStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    Query query() {
        return Query.NONE.with("q", q == null ? null : q.strip()).with("show", show).with("version", version)
                .with("zone", zone);
    }

    /** The same without one parameter. */
    InstanceFilter without(String parameter) {
        Query rest = query().with(parameter, null);
        return new InstanceFilter(rest.get("q"), rest.get("show"), rest.get("version"), rest.get("zone"));
    }

    private static boolean is(@Nullable String wanted, @Nullable String value) {
        return wanted == null || wanted.isBlank() || wanted.equals(value);
    }

    private boolean contains(Instance instance) {
        if (q == null || q.isBlank()) {
            return true;
        }
        StringJoiner words = new StringJoiner("\n").add(instance.id()).add(new InstanceRow(instance).address())
                .add(Objects.toString(instance.version(), "")).add(Objects.toString(instance.zone(), ""));
        instance.tags().forEach(words::add);
        instance.metadata().forEach((name, value) -> words.add(name + "=" + value));
        return words.toString().toLowerCase(Locale.ROOT).contains(q.strip().toLowerCase(Locale.ROOT));
    }
}
