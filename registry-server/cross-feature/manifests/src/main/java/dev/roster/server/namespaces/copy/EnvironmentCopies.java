package dev.roster.server.namespaces.copy;

import dev.roster.api.environment.EnvironmentCopyRequest;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.reference.OwnSecret;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.transfer.ConfigImports;
import dev.roster.server.config.transfer.ImportOptions;
import dev.roster.server.config.transfer.ImportReport.ImportedItem;
import dev.roster.server.environment.Content;
import dev.roster.server.environment.Environment;
import dev.roster.server.environment.Environment.Extra;
import dev.roster.server.namespaces.EnvironmentDeletions;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.CanaryShareEntry;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceAccess;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates an environment as a copy of another. Each step adds only what the target lacks, so repeating a copy completes it.
 * Thread-safe; blocks on the store.
 */
public final class EnvironmentCopies {
    /** They come last, because they would hold back the items. */
    private static final List<String> POLICIES = List.of("config/history/", "config/rollout-policy/", "config/rules/");

    private final Store store;
    private final Environments environments;
    private final ConfigImports imports;
    private final SecretVault vault;
    private final SecretStores stores;
    private final GitSources git;
    private final ServiceDefinitions services;
    private final SecureRandom random;
    private final InstantSource clock;

    public EnvironmentCopies(Store store, Environments environments, ConfigImports imports, SecretVault vault,
            SecretStores stores, GitSources git, ServiceDefinitions services, SecureRandom random,
            InstantSource clock) {
        this.store = store;
        this.environments = environments;
        this.imports = imports;
        this.vault = vault;
        this.stores = stores;
        this.git = git;
        this.services = services;
        this.random = random;
        this.clock = clock;
    }

    /** A finished copy; {@code tokens} holds the secrets by application. */
    public record Copied(Environments.Saved target, int items, List<String> leftOut,
            NamespaceAccess.NewTokens tokens) {}

    /** Copies into a new or empty environment, or completes and prolongs one that expires. */
    public Copied copy(Caller caller, NamespaceName to, EnvironmentCopyRequest request) {
        caller.withDeleted().require(Role.ADMIN, AccessScope.of(to));
        if (request.from() == null || request.from().equals(to.value())) {
            throw new InvalidArgumentException("from", request.from(), "the name of another environment");
        }
        NamespaceName from = new NamespaceName(request.from());
        caller.require(Role.READER, AccessScope.of(from));
        ReadView view = Outcome.await(store.linearizableView());
        Environment source = environments.get(caller, from);
        Set<Extra> extras = request.include() == null ? source.copiesMayTake() : Environments.extras(request.include());
        extras.stream().filter(extra -> !source.copiesMayTake().contains(extra))
                .forEach(extra -> Environments.requireMayAllow(caller, from, extra));
        if (Content.exists(view, to) && Environments.find(view, to)
                .filter(one -> one.deleted() == null && one.expiresAt() == null).isPresent()) {
            throw new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, "Environment " + to
                    + " exists and is not empty. Promote changes into it, or delete it first"));
        }
        AuditContext.note("copied from " + from, "", "with " + new TreeSet<>(extras));
        Environments.Saved target = environments.put(caller, to,
                new EnvironmentSettings(null, null, request.ttl(), null));
        // The source's admin has decided what may be taken, so the steps do not ask what the caller may do there.
        Caller copier = new Caller(caller.name(), Role.ADMIN, caller.means(), caller.address(), caller.token(),
                SecretsRight.EVERYWHERE);
        return AuditContext.asStep(copier, WritePriority.ORDINARY,
                () -> fill(copier, from, target, extras, Boolean.TRUE.equals(request.tokens()) ? caller : null));
    }

    private Copied fill(Caller copier, NamespaceName from, Environments.Saved target, Set<Extra> extras,
            @Nullable Caller issuer) {
        NamespaceName to = target.environment().name();
        ReadView view = Outcome.await(store.linearizableView());
        NamespaceAccess access = new NamespaceAccess(view, from);
        commit(to, access.copyTo(to, extras.contains(Extra.GRANTS), copier.name(), clock.instant()));
        copyServices(copier, view, from, to);
        if (extras.contains(Extra.SECRETS)) {
            OwnSecret.all(view, from).forEach(secret -> copySecret(secret, to));
        }
        if (extras.contains(Extra.SECRET_STORES)) {
            stores.copy(copier, from, to);
        }
        AllowedSecrets secrets = new AllowedSecrets(extras);
        ConfigView present = new ConfigView(view);
        boolean takesItems = !NamespaceRules.read(view, to).reviewRequired() && view.find(GitMark.of(to)).isEmpty();
        long items = !takesItems || view.count(KeyRange.prefix("config/head/" + from + '/')) == 0
                ? 0
                : imports.copy(copier, from, to, ImportOptions.DEFAULT, (_, _, _) -> {},
                        release -> present.findLast(new ItemKey(to, release.item().name())).isPresent()
                                ? Optional.empty()
                                : secrets.of(release))
                        .count(ImportedItem.Outcome.CREATED);
        if (extras.contains(Extra.GIT)) {
            git.copy(copier, from, to);
        }
        commit(to,
                POLICIES.stream()
                        .flatMap(prefix -> view.find(Key.of(prefix + from)).stream().<Operation>map(stored -> Txn
                                .when(List.of(Compare.absent(Key.of(prefix + to))),
                                        new PutKey(Key.of(prefix + to), stored.value()))))
                        .toList());
        NamespaceAccess.NewTokens tokens = issuer != null
                ? new NamespaceAccess(Outcome.await(store.linearizableView()), to).newTokens(issuer, "copy of " + from,
                        random, clock.instant())
                : new NamespaceAccess.NewTokens(new TreeMap<>(), List.of(), List.of());
        commit(to, tokens.operations());
        return new Copied(target, (int) items,
                Stream.of(secrets.leftOut(), access.grantsElsewhere(), tokens.withheld()).flatMap(List::stream)
                        .toList(),
                tokens);
    }

    private void copySecret(OwnSecret secret, NamespaceName to) {
        if (OptimisticChange.byThePresent(store, view -> secret.copyTo(to, vault, view, clock.instant())
                .filter(txn -> !Outcome.await(store.commit(txn)).succeeded()).isEmpty()
                        ? Optional.of(true)
                        : Optional.empty())
                .isEmpty()) {
            throw Environments.contended(to);
        }
    }

    private void copyServices(Caller copier, ReadView view, NamespaceName from, NamespaceName to) {
        RegistryView registry = new RegistryView(view);
        registry.definitions(from).stream().filter(one -> !one.definedBy().equals(CanaryShareEntry.AUTHOR))
                .forEach(one -> {
                    ServiceKey there = new ServiceKey(to, one.key().name());
                    ServiceDefinition same = one.definition();
                    Map<String, String> metadata = new HashMap<>(same.metadata());
                    metadata.keySet().removeAll(CanaryShareEntry.NAMES);
                    if (registry.findDefinition(there).isEmpty()) {
                        services.define(copier, there, new ServiceDefinition(same.protectionThreshold(), same.owner(),
                                same.persistent(), metadata, same.selectors(), same.slowStart(), same.flapping()));
                    }
                });
    }

    private void commit(NamespaceName to, List<Operation> operations) {
        if (!EnvironmentDeletions.commit(store, Compare.exists(Environment.key(to)), operations)) {
            throw new ProblemException(
                    ProblemReport.of(ProblemKind.CONFLICT, "Environment " + to + " was deleted meanwhile"));
        }
    }
}
