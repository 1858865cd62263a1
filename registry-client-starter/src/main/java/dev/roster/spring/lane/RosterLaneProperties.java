package dev.roster.spring.lane;

import dev.roster.routing.Lanes;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Lanes.
 *
 * @param enabled Whether marked requests stay in their lane. Needs io.micrometer:context-propagation.
 * @param name Lane that this instance belongs to. It then receives only the requests of that lane.
 * @param edge Whether to drop the marks in the baggage of incoming requests. By default, only Spring Cloud Gateway does.
 * @param header Header of incoming requests that names their lane, such as "X-Lane". Any client can send it.
 */
@ConfigurationProperties("roster.lanes")
public record RosterLaneProperties(@DefaultValue("false") boolean enabled, @Nullable String name,
        @Nullable Boolean edge, @Nullable String header) {

    /** Binds the properties. */
    @ConstructorBinding
    public RosterLaneProperties {
        name = name == null || name.isEmpty() ? null : name;
        header = header == null || header.isEmpty() ? null : header;
        if (name != null && !Lanes.isName(name)) {
            throw new IllegalArgumentException("roster.lanes.name: expected 1 to 63 letters, digits, dots, hyphens and"
                    + " underscores, beginning with a letter or digit, got '" + name + "'");
        }
        if (!enabled && (name != null || header != null)) {
            throw new IllegalArgumentException(
                    "roster.lanes." + (name == null ? "header" : "name") + " needs roster.lanes.enabled=true");
        }
    }

    /** Returns the defaults. */
    public RosterLaneProperties() {
        this(false, null, null, null);
    }

    /** Reads the properties. They are no bean, since they cannot change while the application runs. */
    public static RosterLaneProperties of(Environment environment) {
        return Binder.get(environment).bind("roster.lanes", RosterLaneProperties.class)
                .orElseGet(RosterLaneProperties::new);
    }
}
