package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.check.DocumentChecks.TokenReader;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.spring.LintWarnings;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells what would be said of documents, without publishing them. May be used by any thread. */
public final class ConfigChecks {
    private final Store store;
    private final SecretVault vault;

    /**
     * Checks against what a store holds.
     *
     * @param vault reads encrypted secrets for those who may
     */
    public ConfigChecks(Store store, SecretVault vault) {
        this.store = store;
        this.vault = vault;
    }

    /** Returns what reads encrypted secrets for a check on behalf of somebody, as far as that one may read them. */
    static TokenReader tokens(SecretVault vault, Predicate<NamespaceName> mayRead) {
        return (namespace, item, path, token) -> mayRead.test(namespace)
                ? vault.reveal(new SecretPlace(namespace, item), path, token)
                : Optional.empty();
    }

    /**
     * What is to be said of a document.
     *
     * @param publishable whether it would be taken
     * @param findings what does not fit
     * @param hints what Spring applications take otherwise than it looks
     */
    public record Result(boolean publishable, List<CheckFinding> findings, List<DocumentError> hints) {
        public Result {
            findings = List.copyOf(findings);
            hints = List.copyOf(hints);
        }
    }

    /** Returns what Spring applications take otherwise in a document than it looks. */
    public static List<DocumentError> hints(Publication document) {
        return LintWarnings.of(document.format(), document.content());
    }

    /** Checks a document for an item, whether or not the item exists, against what this member's replica shows. */
    public Result check(Caller caller, ItemKey item, Publication document) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        DocumentChecks checks = new DocumentChecks(view, tokens(vault, caller::readsSecrets));
        String name = item.name().value();
        return new Result(
                checks.firstFault(item.namespace(), name, document.format(), document.content()).isEmpty(),
                checks.check(item.namespace(), name, document.format(), document.content()), hints(document));
    }
}
