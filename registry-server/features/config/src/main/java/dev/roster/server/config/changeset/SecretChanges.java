package dev.roster.server.config.changeset;

import dev.roster.api.secrets.NamedSecret;
import dev.roster.api.secrets.SecretChangeRequest;
import dev.roster.api.secrets.SecretChanged;
import dev.roster.api.secrets.SecretMoveRequest;
import dev.roster.api.secrets.SecretMoved;
import dev.roster.internal.SecretPlaceholders;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.reference.InlineSecret;
import dev.roster.server.config.reference.OwnSecret;
import dev.roster.server.config.reference.ReferenceStatuses;
import dev.roster.server.config.reference.SecretChange;
import dev.roster.server.config.reference.SecretChange.Action;
import dev.roster.server.config.reference.SecretChange.Decision;
import dev.roster.server.config.reference.SecretName;
import dev.roster.server.config.secret.KnownSecrets;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and changes the secrets of Roster's own store. Where the namespace requires review, a change becomes a change set. No
 * method returns a value. Thread-safe; writes block on the store.
 */
public final class SecretChanges {

    private final Store store;
    private final ConfigReleases releases;
    private final ChangeSets sets;
    private final SecretVault vault;
    private final InstantSource clock;

    public SecretChanges(Store store, ConfigReleases releases, ChangeSets sets, InstantSource clock) {
        this.store = store;
        this.releases = releases;
        this.sets = sets;
        this.vault = releases.vault();
        this.clock = clock;
    }

    /** Returns the secrets that the caller may see, by path, from the local replica. */
    public List<NamedSecret> list(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView view = store.view();
        Map<String, List<String>> users = new ReferenceStatuses(view).users(namespace);
        return OwnSecret.all(view, namespace).stream()
                .filter(secret -> caller.may(Role.READER, secret.name().owner().place()))
                .map(secret -> new NamedSecret(secret.name().path(), secret.number(), secret.fields(),
                        secret.hasPrevious(), secret.sharedWith(),
                        users.getOrDefault(secret.name().path(), List.of()).stream()
                                .filter(item -> caller.may(Role.READER, AccessScope.of(Kind.ITEMS, namespace, item)))
                                .toList(),
                        secret.changedAt(), secret.changedBy()))
                .toList();
    }

    /** Makes a change, or requests its review. */
    public SecretChanged change(Caller caller, NamespaceName namespace, SecretChangeRequest request) {
        Action action = request.action() == null ? Action.SET : Action.valueOf(request.action().name());
        List<String> parts = List
                .of(Objects.requireNonNullElse(request.path(), "").split("#", action == Action.DELETE ? 2 : 1));
        SecretName name = SecretName.of(namespace, parts.getFirst());
        caller.require(Role.EDITOR, name.owner().place());
        if (request.sharedWith() != null) {
            // Sharing lets other applications' tokens read the value.
            caller.require(Role.ADMIN, AccessScope.of(namespace));
        }
        Publication.checkComment(request.comment());
        Map<String, String> values = Objects.requireNonNullElse(request.fields(), Map.of());
        KnownSecrets given = new KnownSecrets().add(name.path(),
                values.values().stream().filter(Objects::nonNull).toList());
        String comment = request.comment() == null ? null : given.conceal(request.comment());
        Emergency emergency = Emergency.of(caller, namespace,
                request.emergency() == null ? null : given.conceal(request.emergency()), 0);
        if (action != Action.SET && !values.isEmpty()) {
            throw new InvalidArgumentException("fields", null, "none with this action");
        }
        if (values.values().stream().filter(Objects::nonNull).anyMatch(SecretPlaceholders::areAccidental)) {
            throw new InvalidArgumentException("fields", null,
                    "a password without ${...}, which Spring would read as a placeholder and replace");
        }
        return retrying(name, view -> {
            SecretChange change = new SecretChange(name, action,
                    Objects.requireNonNullElse(request.expectedNumber(), OwnSecret.of(view, name).number()),
                    action == Action.DELETE ? parts.subList(1, parts.size()) : List.copyOf(values.keySet()),
                    request.sharedWith());
            SecretVault.Sealed sealed = change.seal(view, vault, values);
            Decision decision = change.decide(view, vault, sealed.content(), caller.name(), clock.instant());
            List<String> known = OwnSecret.of(view, name).fields();
            List<String> added = decision.next().fields().stream().filter(field -> !known.contains(field)).toList();
            boolean reviewed = NamespaceRules.read(view, namespace).reviewRequired();
            if (reviewed && emergency == null) {
                return propose(view, caller, change, sealed, comment)
                        .map(set -> new SecretChanged(name.path(), change.baseNumber(), added, List.of(),
                                set.key().id()));
            }
            Optional.ofNullable(comment).ifPresent(text -> AuditContext.note("comment", "", text));
            return commit(releases, view, change, decision, reviewed ? emergency : null,
                    new Txn(List.of(), List.of(), List.of()))
                            ? Optional.of(new SecretChanged(name.path(), decision.next().number(), added,
                                    decision.rotated().stream()
                                            .filter(item -> caller.may(Role.READER, item.place()))
                                            .map(item -> item.name().value()).toList(),
                                    null))
                            : Optional.empty();
        });
    }

    private Optional<ChangeSet> propose(ReadView view, Caller caller, SecretChange change, SecretVault.Sealed sealed,
            @Nullable String comment) {
        String title = change.describe();
        ChangeSet set = sets.empty(view, caller, change.name().namespace(),
                new About(title.substring(0, Math.min(title.length(), About.MAX_TITLE)), comment, change),
                Status.IN_REVIEW);
        ChangeSetUpdate.auditCreation(set);
        ChangeSetUpdate draft = new ChangeSetUpdate(set, sealed.compares(), List.of(new PutKey(
                ChangeSetKeys.draft(set.key(), change.name().owner().name()),
                ChangeSetRecord.writeText(sealed.content()))));
        return Optional.of(set)
                .filter(_ -> Outcome.await(store.commit(sets.creation(view, set, List.of(draft)))).succeeded());
    }

    /**
     * Commits a decision, unless the view is out of date.
     *
     * @param emergency null unless a required review is bypassed. Each item that gets a new value is then reviewed afterwards.
     * @param further more compares and operations of the same transaction
     */
    static boolean commit(ConfigReleases releases, ReadView view, SecretChange change, Decision decision,
            @Nullable Emergency emergency, Txn further) {
        NamespaceName namespace = change.name().namespace();
        List<Operation> operations = new ArrayList<>(decision.operations());
        operations.addAll(further.then());
        change.note(decision);
        if (emergency != null) {
            Emergency named = new Emergency(emergency.by(), change.describe() + ": " + emergency.reason(),
                    emergency.changeSet());
            decision.rotated().forEach(item -> operations.add(Emergencies.ofStop(view, item,
                    new ConfigView(view).findLast(item).orElseThrow().version(), named, decision.next().changedAt())));
            emergency.note(namespace);
        }
        return releases.propose(Stream.of(decision.compares(), further.compares(),
                List.of(NamespaceRules.unchanged(view, namespace))).flatMap(List::stream).toList(), operations)
                .succeeded();
    }

    /**
     * Moves the value of a property into a new field of a secret, and puts the reference in its place. Only the item's new
     * version needs review, since the secret gets a value that is published already.
     */
    public SecretMoved move(Caller caller, NamespaceName namespace, SecretMoveRequest request) {
        ItemKey item = new ItemKey(namespace, new ItemName(Objects.requireNonNullElse(request.item(), "")));
        caller.require(Role.EDITOR, item.place());
        ReadView present = Outcome.await(store.linearizableView());
        InlineSecret inline = InlineSecret.find(present, item, request.property(), request.line(), request.reference());
        SecretName name = inline.name();
        caller.require(Role.EDITOR, name.owner().place());
        ItemChange edit = inline.replacement(request.comment());
        // Whatever would reject the new version, such as Git or a gray release, must do so before the secret is set.
        var _ = releases.previewApproved(caller, present, List.of(inline.unchanged()));
        String field = inline.reference().field();
        retrying(name, view -> {
            OwnSecret secret = OwnSecret.of(view, name);
            String value = inline.value(vault);
            if (secret.fields().contains(field)) {
                // An earlier move may have set it. A field in use is not compared, or its value could be guessed.
                if (SecretChange.usersOf(view, name, field).isEmpty()
                        && secret.lastValue(vault, field).equals(Optional.of(value))) {
                    return Optional.of(true);
                }
                throw new InvalidArgumentException("reference", inline.reference(),
                        "a field that is not set yet. " + inline.reference()
                                + " is in use or has another value; choose another name, or write that reference into the item");
            }
            SecretChange change = new SecretChange(name, Action.SET, secret.number(), List.of(field), null);
            String sealed = change.seal(view, vault, Map.of(field, value)).content();
            AuditContext.Act act = new AuditContext.Act(caller, "secret.set", Map.of("namespace", namespace.value()),
                    null);
            return Optional.of(true).filter(_ -> AuditContext.during(act, () -> commit(releases, view, change,
                    change.decide(view, vault, sealed, caller.name(), clock.instant()), null,
                    new Txn(List.of(), List.of(), List.of()))));
        });
        String reference = inline.reference().toString();
        return NamespaceRules.read(present, namespace).reviewRequired()
                ? new SecretMoved(reference, null, sets.create(caller, namespace,
                        new About("Move a secret of " + item.name() + " to the store", null), List.of(edit), true).key()
                        .id())
                : new SecretMoved(reference,
                        releases.apply(caller, List.of(edit)).getFirst().release().entry().version(), null);
    }

    private <T> T retrying(SecretName name, Function<ReadView, Optional<T>> attempt) {
        return OptimisticChange.byThePresent(store, attempt).orElseThrow(() -> ConfigException.contended(name.owner()));
    }
}
