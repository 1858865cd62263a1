package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckTls;

/**
 * Operator-configured limits on registrations.
 *
 * @param maxInstances maximum number of instances per namespace, 1 or more
 * @param unverifiedTls whether checks may skip TLS certificate verification
 */
public record RegistryRules(int maxInstances, boolean unverifiedTls) {

    /** The default limit per namespace with a small heap. */
    public static final int DEFAULT_MAX_INSTANCES = 200_000;

    public static final RegistryRules DEFAULT = new RegistryRules(DEFAULT_MAX_INSTANCES, false);

    /** Returns how many services of a namespace are {@linkplain KnownServices remembered}. */
    public int maxKnownServices() {
        return Math.max(KnownServices.MAX_OF_A_NAMESPACE, maxInstances / 20);
    }

    /** Rejects a registration that breaks these rules with {@link InvalidArgumentException}. */
    void check(Registration registration) {
        for (Check check : registration.checks()) {
            CheckTls tls = check.method() instanceof CheckMethod.Call call ? call.tls() : null;
            if (!unverifiedTls && tls != null && !tls.isVerified()) {
                throw new InvalidArgumentException("checks.tls.verify", false,
                        "true: the operators of this cluster do not allow checks without TLS verification");
            }
        }
    }
}
