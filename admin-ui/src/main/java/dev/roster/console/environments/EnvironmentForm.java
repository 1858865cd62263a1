package dev.roster.console.environments;

import dev.roster.api.environment.Environment;
import dev.roster.api.environment.Environment.Extra;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.api.security.Permission;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fields of all forms about an environment. A field that a form lacks, or that is empty, is null.
 *
 * @param name of the environment to create
 * @param days from now to the expiry; 0 for none
 * @param extras what a copy takes, or may take
 */
record EnvironmentForm(@Nullable String name, @Nullable Integer order, @Nullable Boolean production,
        @Nullable Integer days, @Nullable List<Extra> extras) {

    EnvironmentForm {
        name = Forms.textOrNull(name);
    }

    static EnvironmentForm of(Environment present) {
        return new EnvironmentForm(null, present.order(), present.production(), null, present.copiesMayTake());
    }

    public List<Extra> ticked() {
        return extras == null ? List.of() : extras.stream().filter(Objects::nonNull).toList();
    }

    @Nullable
    Duration ttl() {
        return days == null ? null : Duration.ofDays(days);
    }

    /** Only a global admin's form has the checkbox for production. */
    EnvironmentSettings settings(Rights rights) {
        return new EnvironmentSettings(order,
                rights.mayEverywhere(Permission.ADMINISTER) ? Boolean.valueOf(Boolean.TRUE.equals(production)) : null,
                ttl(),
                ticked());
    }
}
