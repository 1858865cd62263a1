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
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates documents without publishing them. Thread-safe. */
public final class ConfigChecks {
    private static final String SHARED = "application";
    private static final int MAX_RELATED_ITEMS = 100;
    private static final int MAX_RELATED_CHARACTERS = 4 * 1024 * 1024;

    private final Store store;
    private final SecretVault vault;

    /**
     * Validates against the rules in a store.
     *
     * @param vault decrypts secrets for callers who may read them
     */
    public ConfigChecks(Store store, SecretVault vault) {
        this.store = store;
        this.vault = vault;
    }

    /** Returns the checks of a view that skip encrypted secrets. */
    public static DocumentChecks of(ReadView view) {
        return of(view, TokenReader.NONE);
    }

    static DocumentChecks of(ReadView view, TokenReader tokens) {
        return of(view, tokens, _ -> true);
    }

    private static DocumentChecks of(ReadView view, TokenReader tokens, Predicate<ItemKey> readable) {
        return new DocumentChecks(view, tokens,
                (namespace, application, item) -> loadedWith(view, namespace, application, item, readable));
    }

    private static List<String> loadedWith(ReadView view, NamespaceName namespace, String application, String item,
            Predicate<ItemKey> readable) {
        ConfigView configs = new ConfigView(view);
        List<String> contents = new ArrayList<>();
        int characters = 0;
        for (String base : List.of(application, SHARED)) {
            for (KeyValue head : view.read(ConfigKeys.heads(namespace, base), MAX_RELATED_ITEMS).keys()) {
                ItemKey key = ConfigKeys.readHead(head.key());
                String name = key.name().value();
                if (characters < MAX_RELATED_CHARACTERS && !name.equals(item)
                        && (name.equals(base) || name.startsWith(base + "-")) && readable.test(key)) {
                    contents.add(configs.getRelease(key).content());
                    characters += contents.getLast().length();
                }
            }
        }
        return contents;
    }

    /** Returns a reader that decrypts secrets for validation, only in namespaces where the caller may read them. */
    static TokenReader tokens(SecretVault vault, Predicate<NamespaceName> mayRead) {
        return (namespace, item, path, token) -> mayRead.test(namespace)
                ? vault.reveal(new SecretPlace(namespace, item), path, token)
                : Optional.empty();
    }

    /**
     * The result of validating a document.
     *
     * @param publishable whether publishing it would be accepted
     * @param findings rule violations
     * @param hints lint warnings
     */
    public record Result(boolean publishable, List<CheckFinding> findings, List<DocumentError> hints) {
        public Result {
            findings = List.copyOf(findings);
            hints = List.copyOf(hints);
        }
    }

    /** Returns lint warnings: places that Spring interprets differently than they look. */
    public static List<DocumentError> hints(Publication document) {
        return LintWarnings.of(document.format(), document.content());
    }

    /**
     * Validates a document for an item, which need not exist, against the local replica. The placeholders of items that
     * the caller may not read are ignored, since findings would reveal them.
     */
    public Result check(Caller caller, ItemKey item, Publication document) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        DocumentChecks checks = of(view, tokens(vault, caller::readsSecrets),
                other -> caller.may(Role.READER, other.place()));
        String name = item.name().value();
        return new Result(
                checks.firstFault(item.namespace(), name, document.format(), document.content()).isEmpty(),
                checks.check(item.namespace(), name, document.format(), document.content()), hints(document));
    }
}
