package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the setup of an application has added.
 *
 * @param groupCreated whether the team's group is new
 * @param environments in the order of the request
 */
public record OnboardingResult(boolean groupCreated, List<OnboardedEnvironment> environments) {

    public OnboardingResult {
        environments = List.copyOf(environments);
    }

    /**
     * The outcome in one environment.
     *
     * @param namespace its name
     * @param accountCreated whether the service account is new
     * @param profiles all profiles of the account
     * @param granted the owners that got a grant, such as {@code group:payments}
     * @param token the secret of a new token; null if it has a suitable one, or security is disabled
     */
    public record OnboardedEnvironment(String namespace, boolean accountCreated, List<String> profiles,
            List<String> granted,
            @Nullable String token) {

        public OnboardedEnvironment {
            profiles = List.copyOf(profiles);
            granted = List.copyOf(granted);
        }

        /** Leaves out the token. */
        @Override
        public String toString() {
            return "OnboardedEnvironment[namespace=" + namespace + "]";
        }
    }
}
