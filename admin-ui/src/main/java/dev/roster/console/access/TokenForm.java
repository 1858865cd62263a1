package dev.roster.console.access;

import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flaw;
import java.time.Duration;
import java.util.List;

/**
 * What a new token of an application is to be.
 *
 * @param description what it is for
 * @param lifetime how long it is valid
 * @param secrets whether it may read the secrets of its namespace
 * @param renewableFor for how long the application gets successors of it, zero for never
 */
record TokenForm(String description, Duration lifetime, boolean secrets, Duration renewableFor) {

    private static final Duration YEAR = Duration.ofDays(365);

    /** From which people choose how long a token is valid. */
    static final List<Duration> LIFETIMES = List.of(Duration.ofHours(1), Duration.ofHours(12), Duration.ofDays(7),
            Duration.ofDays(30), Duration.ofDays(90), YEAR);

    /** The default for a user's token. */
    static final Duration DEFAULT_LIFETIME = Duration.ofDays(30);

    /** For how long tokens can be renewed; zero is never. */
    static final List<Duration> RENEWABLE = List.of(Duration.ZERO, Duration.ofDays(90), Duration.ofDays(366),
            YEAR.multipliedBy(3), Duration.ofDays(3660));

    /** Returns the defaults: valid for a year and renewable for three, as with the command {@code app}. */
    static TokenForm of(String application, boolean secrets) {
        return new TokenForm(application, YEAR, secrets, YEAR.multipliedBy(3));
    }

    IssuedToken issue(Api issuer, String namespace, String application) {
        return issuer.ask(
                ApiCall.post("/namespaces/{ns}/applications/{application}/tokens", namespace, application)
                        .body(new ApplicationTokenRequest(description, lifetime, secrets,
                                renewableFor)),
                IssuedToken.class);
    }

    /** Returns why a token was not made, if that is due to the form. */
    static Flaw flaw(RefusedException e) {
        return switch (e.status()) {
            case 401 -> Flaw.of("password", "account.password.flaw.current");
            case 429 -> Flaw.of("password", "account.password.flaw.throttled");
            default -> {
                Flaw flaw = Flaw.of(e, "description");
                yield flaw.field().startsWith("grants") ? flaw.at("places") : flaw;
            }
        };
    }
}
