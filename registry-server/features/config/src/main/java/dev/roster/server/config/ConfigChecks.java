package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.CatalogReader;
import dev.roster.server.config.check.CatalogReader.Catalog;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.check.DocumentChecks.TokenReader;
import dev.roster.server.config.check.ItemReaders;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.KeptSecrets;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.spring.LintWarnings;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Validates documents without publishing them. Thread-safe. */
public final class ConfigChecks {
    private static final String SHARED = "application";
    /** Limit (Configuration): Findings returned by a check. */
    private static final int MAX_FINDINGS = 500;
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
        return of(view, tokens, _ -> true, _ -> true);
    }

    private static DocumentChecks of(ReadView view, TokenReader tokens, Predicate<ItemKey> readable,
            Predicate<String> readsMetadata) {
        return new DocumentChecks(view, tokens,
                (namespace, application, item) -> loadedWith(view, namespace, application, item, readable),
                readsMetadata);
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
     * @param findings at most {@value #MAX_FINDINGS} rule violations; those that prevent publishing are kept first
     * @param hints lint warnings, and those of the item's kind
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
     * the caller may not read are ignored, since findings would reveal them. Every application with metadata counts
     * as a reader of {@code application} and its profiles, whether or not it is running.
     */
    public Result check(Caller caller, ItemKey item, Publication document, ItemReaders readers) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        DocumentChecks checks = of(view, tokens(vault, caller::readsSecrets),
                other -> caller.may(Role.READER, other.place()), readsMetadata(caller, item.namespace()));
        List<String> applications = new ArrayList<>(readers.applications());
        boolean shared = isShared(item.name().value());
        if (shared) {
            applications.addAll(CatalogReader.applications(view, item.namespace()));
        }
        List<CheckFinding> findings = new ArrayList<>(checks.check(item.namespace(), item.name().value(),
                document.format(), KeptSecrets.withoutExceptions(document.format(), document.content()),
                new ItemReaders(applications, readers.sample() && !shared, readers.areAll(), readers.leftovers())));
        List<DocumentError> hints = new ArrayList<>(hints(document));
        for (CheckFinding one : checks.checkKind(item.namespace(), item.name().value(), document.format(),
                document.content(), scope -> caller.may(Role.READER, scope))) {
            if (one.rejects()) {
                findings.add(one);
            } else if (hints.size() < MAX_FINDINGS) {
                hints.add(new DocumentError(one.line(), one.column(), one.problem(), one.expected()));
            }
        }
        checkSecrets(view, caller, item, document, findings, hints);
        if (findings.size() > MAX_FINDINGS) {
            findings = findings.stream().sorted(Comparator.comparing(one -> !one.rejects())).limit(MAX_FINDINGS)
                    .toList();
        }
        return new Result(findings.stream().noneMatch(CheckFinding::rejects), findings, hints);
    }

    /** Returns a value of a document that an application cannot bind, as far as its metadata shows. */
    public Optional<CheckFinding> firstWrongType(Caller caller, NamespaceName namespace, String application,
            DocumentFormat format, String content) {
        return readsMetadata(caller, namespace).test(application)
                ? of(store.view()).findingsFor(namespace, application, format, content).stream()
                        .filter(one -> one.kind() == CheckFinding.Kind.WRONG_TYPE).findFirst()
                : Optional.empty();
    }

    private void checkSecrets(ReadView view, Caller caller, ItemKey item, Publication document,
            List<CheckFinding> findings,
            List<DocumentError> hints) {
        ItemSecrets secrets = new ItemSecrets(view, vault, item, caller.readsSecrets(item.namespace()));
        secrets.exposed(document).stream()
                .limit(MAX_FINDINGS)
                .forEach(
                        text -> hints.add(new DocumentError(text.line(), text.column(), text.path() + " stays a secret",
                                SecretText.MARK + " before the value, or " + SecretText.NOT_SECRET
                                        + " to store it as plain text")));
        ReferenceRules.warning(view, item.namespace(), document.format(), document.content()).ifPresent(hints::add);
        if (caller.may(Role.EDITOR, item.place())) {
            try {
                String kept = secrets.mark(secrets.restoreReferences(document)).content();
                var _ = vault.previewing().seal(view, item.secretPlace(), document.format(), kept);
                vault.previewing().references(view).require(item.secretPlace(), document.format(), kept);
            } catch (MisplacedSecretException e) {
                DocumentError flaw = e.flaw();
                findings.add(CheckFinding.ofSchema(flaw.line(), flaw.column(), "", flaw.problem(), flaw.expected()));
            }
        }
    }

    /**
     * Returns the properties that an item, which need not exist, may set: those of its schema, of its application and of
     * its readers. Every application reads a shared item. Metadata that the caller may not read is left out.
     *
     * @param readers the applications whose clients report that they read the item
     */
    public Catalog catalog(Caller caller, ItemKey item, List<String> readers) {
        caller.require(Role.READER, item.place());
        ReadView view = store.view();
        String name = item.name().value();
        Set<String> described = new LinkedHashSet<>(CatalogReader.applications(view, item.namespace()));
        Set<String> applications = new LinkedHashSet<>(of(view).applications(item.namespace(), name));
        readers.stream().filter(described::contains).forEach(applications::add);
        if (isShared(name)) {
            applications.addAll(described);
        }
        applications.removeIf(readsMetadata(caller, item.namespace()).negate());
        return CatalogReader.read(view, item.namespace(), name, applications);
    }

    private static boolean isShared(String item) {
        return item.equals(SHARED) || item.startsWith(SHARED + "-");
    }

    private static Predicate<String> readsMetadata(Caller caller, NamespaceName namespace) {
        return application -> caller.may(Role.READER, AccessScope.of(Kind.ITEMS, namespace, application));
    }
}
