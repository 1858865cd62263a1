package dev.roster.server.api.watch;

import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.Release;
import dev.roster.server.config.SecretForm;
import dev.roster.server.feed.WatchSelection;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import org.jspecify.annotations.Nullable;

/**
 * What the reader of a stream may see of secrets.
 *
 * @param caller the reader
 * @param wanted the requested form of secrets, null if unspecified
 */
record SecretsAccess(Caller caller, @Nullable SecretForm wanted) {

    static SecretsAccess of(Caller caller, @Nullable String secrets) {
        return new SecretsAccess(caller, switch (secrets) {
            case null -> null;
            case "masked" -> SecretForm.MASKED;
            case "cipher" -> SecretForm.CIPHER;
            case "plain" -> SecretForm.PLAIN;
            default -> throw ProblemException.invalidArgument("secrets", secrets, "masked, cipher or plain");
        });
    }

    /** Denies a request for plain secrets unless the reader may read those of all watched items. */
    void check(WatchSelection interest) {
        if (wanted == SecretForm.PLAIN) {
            interest.items().forEach(item -> caller.requireSecrets(item.namespace()));
        }
    }

    /** Returns how a version is shown; one without secrets as it is. */
    SecretForm form(Release release) {
        return release.hasSecrets()
                ? ConfigSecrets.form(caller, release.item().namespace(), wanted)
                : SecretForm.CIPHER;
    }
}
