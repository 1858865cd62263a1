package dev.roster.spring.flags;

import dev.roster.client.flags.FlagSet;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Feature flags, for an application that has OpenFeature's SDK.
 *
 * @param enabled Whether to register Roster's OpenFeature provider.
 * @param sets Flag sets to read; by default "application" and "spring.application.name". A flag of a later set replaces
 *     one of the same key.
 * @param timeout Time that the start waits for the server, before it continues with the last good copy or the defaults
 *     in the code.
 */
@ConfigurationProperties("roster.flags")
public record RosterFlagsProperties(@DefaultValue("true") boolean enabled, @DefaultValue List<String> sets,
        @DefaultValue("5s") Duration timeout) {

    /** Binds the properties. */
    @ConstructorBinding
    public RosterFlagsProperties {
        sets = List.copyOf(sets);
        for (String set : sets) {
            if (!FlagSet.isName(set)) {
                throw new IllegalArgumentException("roster.flags.sets: expected " + FlagSet.NAME_FORM + ", got " + set);
            }
        }
    }

    /** Creates the defaults, which Spring Cloud needs when it rebinds properties. */
    public RosterFlagsProperties() {
        this(true, List.of(), Duration.ofSeconds(5));
    }
}
