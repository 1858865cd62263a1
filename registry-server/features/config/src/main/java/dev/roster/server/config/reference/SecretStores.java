package dev.roster.server.config.reference;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.SecretStoreRequest;
import dev.roster.api.secrets.StoreAccess;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.SecretStoreException;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds secret stores to namespaces, and reports on them. Never contacts a store. Thread-safe; writes block. */
public final class SecretStores {

    /** Limit (Configuration): Secret stores of a namespace. */
    public static final int MAX_STORES = 16;

    /** Limit (Configuration): Secret stores of all namespaces. */
    public static final int MAX_ALL_STORES = 256;

    private final Store store;
    private final SecretVault vault;
    private final OpenStores clients;
    private final InstantSource clock;

    public SecretStores(Store store, SecretVault vault, OpenStores clients, InstantSource clock) {
        this.store = store;
        this.vault = vault;
        this.clients = clients;
        this.clock = clock;
    }

    /** Returns a namespace's stores from the local replica, by name. */
    public List<SecretStore> list(Caller caller, NamespaceName namespace) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        ReadView view = store.view();
        List<ReferenceStatus> all = new ReferenceStatuses(view).all(namespace);
        return StoreBinding.all(view, ReferenceReader.storeKeys(namespace)).stream().map(binding -> {
            List<ReferenceStatus> own = all.stream().filter(one -> one.store().equals(binding.name())).toList();
            return new SecretStore(binding.name(), binding.number(), binding.connection(), binding.access(),
                    binding.pollInterval(),
                    (int) own.stream().flatMap(one -> SecretReference.parse(one.reference()).stream())
                            .map(SecretReference::path).distinct().count(),
                    own.stream().flatMap(one -> Optional.ofNullable(one.failure()).stream())
                            .min(Comparator.comparing(StoreFailure::since)).orElse(null),
                    CredentialExpiry.of(view, binding).orElse(null));
        }).toList();
    }

    public Optional<SecretStore> find(Caller caller, NamespaceName namespace, String name) {
        return list(caller, namespace).stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** Returns the references of one item, or of all that the caller may read, at a revision. */
    public List<ReferenceStatus> references(Caller caller, NamespaceName namespace, @Nullable ItemName item,
            long revision) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReferenceStatuses statuses = new ReferenceStatuses(store.viewAt(new Revision(revision)));
        if (item != null) {
            ItemKey key = new ItemKey(namespace, item);
            caller.require(Role.READER, key.place());
            return statuses.of(key);
        }
        return statuses.all(namespace).stream()
                .filter(one -> caller.may(Role.READER, AccessScope.of(Kind.ITEMS, namespace, one.item()))).toList();
    }

    /**
     * Binds a store, or changes its settings.
     *
     * @param expectedNumber the number that the caller has seen, 0 for a new store
     */
    public void set(Caller caller, NamespaceName namespace, String name, long expectedNumber,
            SecretStoreRequest request) {
        change(view -> {
            Update update = decide(view, caller, namespace, name, request);
            StoreBinding next = update.next;
            long number = view.find(next.key()).map(stored -> StoreBinding.read(stored).number()).orElse(0L);
            if (number != expectedNumber) {
                throw new ConfigException.RulesMismatchException("the secret store " + name, number);
            }
            List<Compare> compares = new ArrayList<>(List.of(Compare.unchanged(view, next.key())));
            if (update.credential != null) {
                SecretVault.Sealed sealed = vault.sealBytes(view, next.place(),
                        update.credential.getBytes(StandardCharsets.UTF_8));
                compares.addAll(sealed.compares());
                next = next.withSealed(sealed.content());
                AuditContext.note("credential of " + name, update.before == null ? "none" : "set", "new");
            }
            note(name, update.before, next);
            return Txn.when(compares, new PutKey(next.key(), next.toValue()));
        });
    }

    /** Binds those stores of a namespace to another that it lacks, with their credentials. */
    public void copy(Caller caller, NamespaceName from, NamespaceName to) {
        ReadView view = Outcome.await(store.linearizableView());
        StoreBinding.all(view, ReferenceReader.storeKeys(from)).stream()
                .filter(one -> StoreBinding.find(view, to, one.name()).isEmpty())
                .forEach(one -> set(caller, to, one.name(), 0, new SecretStoreRequest(one.connection(),
                        one.sealed().isEmpty() ? null : one.credential(vault), one.access(), one.pollInterval())));
    }

    /** Rejects what {@link #set} would reject, and returns whether it would replace the credential. Writes nothing. */
    public boolean check(Caller caller, NamespaceName namespace, String name, SecretStoreRequest request) {
        Update update = decide(store.view(), caller, namespace, name, request);
        StoreBinding before = update.before;
        return before != null && update.credential != null && !update.credential.equals(before.credential(vault));
    }

    /** Validates settings on their own, and returns them as they would be stored. */
    public static SecretStoreRequest withDefaults(SecretStoreRequest request) {
        return new SecretStoreRequest(StoreSettings.connection(request.connection()), request.credential(),
                StoreSettings.access(request.access()), StoreSettings.pollInterval(request.pollInterval()));
    }

    /** The credential is null if it stays. */
    private record Update(@Nullable StoreBinding before, StoreBinding next, @Nullable String credential) {}

    private Update decide(ReadView view, Caller caller, NamespaceName namespace, String name,
            SecretStoreRequest request) {
        caller.require(Role.ADMIN, AccessScope.of(namespace));
        StoreBinding before = StoreBinding.find(view, namespace, StoreSettings.name(name)).orElse(null);
        StoreConnection connection = StoreSettings.connection(request.connection());
        // The server's identity reaches the secrets of other namespaces too, so there the access rules are all that protects them.
        boolean serverIdentity = Objects.requireNonNull(connection.auth()).usesServerIdentity();
        if (before == null || serverIdentity || !before.connection().equals(connection)) {
            caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        }
        String credential = StoreSettings.credential(request.credential());
        String kept = before != null && signsInAlike(before.connection(), connection) ? before.sealed() : "";
        if (serverIdentity ? credential != null : credential == null && kept.isEmpty()) {
            throw new InvalidArgumentException("credential", null, serverIdentity
                    ? "none with " + StoreSettings.label(connection.auth())
                    : "the token, secret id or secret access key. It is needed again when the address or the sign-in changes");
        }
        StoreBinding next = new StoreBinding(namespace, name, Numbers.after(view, before == null ? 0 : before.number()),
                clock.instant(),
                connection,
                StoreSettings.access(request.access()), StoreSettings.pollInterval(request.pollInterval()), kept);
        clients.requireUsable(connection, credential == null ? next.credential(vault) : credential);
        if (before == null) {
            requireRoom(view, namespace);
        }
        return new Update(before, next, credential);
    }

    /** A credential that was given for one address is never sent to another. */
    private static boolean signsInAlike(StoreConnection one, StoreConnection other) {
        return Objects.equals(one.address(), other.address()) && one.auth() == other.auth()
                && Objects.equals(one.role(), other.role())
                && Objects.equals(one.authMount(), other.authMount());
    }

    private void requireRoom(ReadView view, NamespaceName namespace) {
        if (view.count(ReferenceReader.storeKeys(namespace)) >= MAX_STORES
                || view.count(StoreBinding.ALL) >= MAX_ALL_STORES) {
            throw new SecretStoreException(
                    "A namespace can have " + MAX_STORES + " secret stores, and the cluster " + MAX_ALL_STORES
                            + ". Remove one first");
        }
        vault.requireMasterKey();
    }

    /** Removes a store that no item gets a value from, with its credential and the values that were kept for rollbacks. */
    public void remove(Caller caller, NamespaceName namespace, String name) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        boolean removed = false;
        while (!removed) {
            change(view -> removal(view, get(view, namespace, name)));
            removed = StoreBinding.find(Outcome.await(store.linearizableView()), namespace, name).isEmpty();
        }
    }

    /** Rejects what {@link #remove} would reject. Writes nothing. */
    public void checkRemoval(Caller caller, NamespaceName namespace, String name) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = store.view();
        requireUnused(view, get(view, namespace, name));
    }

    private static void requireUnused(ReadView view, StoreBinding binding) {
        List<String> users = new ReferenceStatuses(view).all(binding.namespace()).stream()
                .filter(one -> one.store().equals(binding.name()) && one.changedAt() != null).map(ReferenceStatus::item)
                .distinct()
                .limit(10).toList();
        if (!users.isEmpty()) {
            throw new SecretStoreException(
                    "The secret store " + binding.name() + " is in use. Remove its references from these items first: "
                            + String.join(", ", users));
        }
    }

    /** Returns the next step: the values of as many items as fit, and the store itself once none is left. */
    private Txn removal(ReadView view, StoreBinding binding) {
        requireUnused(view, binding);
        ValueBatch batch = new ValueBatch(Compare.unchanged(view, binding.key()));
        batch.compares.add(
                new Compare(ReferenceValues.keys(binding.namespace()), Compare.Field.MODIFIED, Compare.Relation.LESS,
                        view.revision().value() + 1, null));
        for (ReferenceValues values : ReferenceValues.all(view, binding.namespace())) {
            ReferenceValues rest = values.with(values.entries().stream()
                    .filter(entry -> !entry.reference().store().equals(binding.name())).toList());
            if (!rest.equals(values)) {
                if (batch.isFull()) {
                    return batch.txn();
                }
                batch.add(rest.entries().isEmpty()
                        ? rest
                        : rest.updated(vault, view, Map.of(), _ -> false, clock.instant(), batch.compares)
                                .orElse(rest));
            }
        }
        note(binding.name(), binding, null);
        // References that were never resolved are ordinary text again, so their items must stay editable.
        if (new ReferenceStatuses(view).all(binding.namespace()).stream()
                .flatMap(one -> SecretReference.parse(one.reference()).stream())
                .noneMatch(one -> one.store().equals(binding.name()))) {
            batch.operations
                    .add(new PutKey(ReferenceReader.removedKey(binding.namespace(), binding.name()), Value.EMPTY));
        }
        batch.operations.add(new DeleteKeys(SecretVersions.keys(binding)));
        Stream.of(binding.key(), binding.refreshKey(), CredentialExpiry.key(binding),
                StoreState.of(view, binding.namespace(), binding.name()).key())
                .forEach(key -> batch.operations.add(new DeleteKeys(key)));
        return batch.txn();
    }

    /** Asks the leader to poll a store now. */
    public void refresh(Caller caller, NamespaceName namespace, String name) {
        caller.requireEditorOfAnItem(namespace);
        change(view -> {
            StoreBinding binding = get(view, namespace, name);
            return Txn.when(List.of(Compare.exists(binding.key())), new PutKey(binding.refreshKey(), Value.EMPTY));
        });
    }

    private static StoreBinding get(ReadView view, NamespaceName namespace, String name) {
        return StoreBinding.find(view, namespace, StoreSettings.name(name))
                .orElseThrow(() -> ConfigException.noSecretStore(namespace, name));
    }

    private void change(Function<ReadView, Txn> decision) {
        if (OptimisticChange.byThePresent(store,
                view -> Optional.of(Outcome.await(store.commit(decision.apply(view)))).filter(TxnResult::succeeded))
                .isEmpty()) {
            throw new SecretStoreException("The secret store is being changed concurrently. Try again");
        }
    }

    private static void note(String name, @Nullable StoreBinding before, @Nullable StoreBinding after) {
        AuditContext.note("secret store " + name, describe(before), describe(after));
        List<StoreAccess> old = before == null ? List.of() : before.access();
        List<StoreAccess> next = after == null ? List.of() : after.access();
        if (!old.equals(next)) {
            AuditContext.note("changed access rules of " + name, describe(old, next), describe(next, old));
        }
    }

    private static String describe(List<StoreAccess> rules, List<StoreAccess> except) {
        String text = rules.stream().filter(rule -> !except.contains(rule))
                .map(rule -> rule.items() + " to " + rule.paths())
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? "none" : text.substring(0, Math.min(text.length(), 1000));
    }

    private static String describe(@Nullable StoreBinding binding) {
        if (binding == null) {
            return "none";
        }
        StoreConnection at = binding.connection();
        return "%s at %s, paths %s/%s*, auth %s, every %s".formatted(StoreSettings.label(at.type()), at.address(),
                Objects.requireNonNullElse(at.mount(), ""), Objects.requireNonNullElse(at.prefix(), ""),
                StoreSettings.label(at.auth()),
                binding.pollInterval());
    }
}
