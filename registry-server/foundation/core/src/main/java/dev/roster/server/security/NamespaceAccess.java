package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The access that belongs to one namespace, for deleting and copying it as a whole. Checks no access itself. */
public final class NamespaceAccess {
    private final ReadView view;
    private final NamespaceName namespace;

    public NamespaceAccess(ReadView view, NamespaceName namespace) {
        this.view = view;
        this.namespace = namespace;
    }

    /** Returns the operation that makes open streams check their rights again. */
    public static Operation change() {
        return StoredGrants.change();
    }

    /** Returns its applications. The accounts of pipelines are stored in the default namespace, but belong to none. */
    public List<Application> applications() {
        return read(StoredApplication.all(namespace)).map(entry -> StoredApplication.of(entry).application())
                .filter(one -> !one.pipeline()).toList();
    }

    /** Returns the tokens of its applications, and those that are limited to it. */
    public List<Token> tokens() {
        return read(StoredToken.ALL).map(entry -> StoredToken.of(entry).token()).filter(token -> {
            ApplicationName application = token.scope().application();
            return application == null
                    ? token.scope().grants().keySet().equals(Set.of(namespace))
                    : application.namespace().equals(namespace);
        }).toList();
    }

    /** Returns the operations that revoke its {@link #tokens}. */
    public List<Operation> revocation() {
        return tokens().stream().flatMap(token -> Stream.of(
                new DeleteKeys(StoredToken.withId(token.id())).withoutPrevious(),
                new TokenLineage(token.user()).forget(token.id()))).toList();
    }

    /** Returns the operations that remove all access, so that a later namespace of this name inherits none. */
    public List<Operation> removal() {
        List<Operation> operations = new ArrayList<>(revocation());
        grants().filter(stored -> isOwn(stored.holder()) || isHere(stored)).forEach(stored -> operations
                .add(new DeleteKeys(stored.put().key()).withoutPrevious()));
        read(KeyRange.prefix(StoredUser.PREFIX)).forEach(entry -> {
            StoredUser stored = StoredUser.of(entry);
            User user = stored.user();
            without(user.secrets()).ifPresent(rest -> operations.add(ifUnchanged(entry,
                    StoredUser.put(new User(user.name(), user.role(), user.createdAt(), rest), stored.password()))));
        });
        read(StoredGroup.ALL).forEach(entry -> {
            Group group = StoredGroup.of(entry).group();
            without(group.secrets()).ifPresent(rest -> operations.add(ifUnchanged(entry, StoredGroup
                    .put(new Group(group.name(), group.role(), rest, group.members(), group.createdAt(), 0)))));
        });
        operations.addAll(TokenUses.removal(view, namespace));
        operations.add(new DeleteKeys(StoredApplication.all(namespace)).withoutPrevious());
        operations.add(new DeleteKeys(NamespaceQuota.key(namespace)).withoutPrevious());
        operations.add(change());
        return operations;
    }

    /**
     * Returns the operations that give another namespace these applications, with what they were granted here.
     *
     * @param withOthers whether users, groups and the applications of other namespaces get their grants there too
     */
    public List<Operation> copyTo(NamespaceName target, boolean withOthers, String by, Instant now) {
        Stream<PutKey> applications = applications().stream().map(one -> StoredApplication
                .put(new Application(new ApplicationName(target, one.name().name()), one.profiles(), false, by, now,
                        0)));
        Stream<PutKey> grants = grants().filter(stored -> isHere(stored) && (withOthers || isOwn(stored.holder())))
                .map(stored -> new StoredGrants(isOwn(stored.holder())
                        ? Grantee.of(new ApplicationName(target, ApplicationName.parse(stored.holder().name()).name()))
                        : stored.holder(), target, stored.grants(), by, now, 0).put());
        Stream<PutKey> quota = view.find(NamespaceQuota.key(namespace)).stream()
                .map(stored -> new PutKey(NamespaceQuota.key(target), stored.value()));
        return Stream.concat(Stream.of(applications, grants, quota).flatMap(puts -> puts)
                .map(put -> Txn.when(List.of(Compare.absent(put.key())), put)), Stream.of(change())).toList();
    }

    /** Describes the grants that its applications have in other namespaces. */
    public List<String> grantsElsewhere() {
        return grants().filter(stored -> isOwn(stored.holder()) && !isHere(stored))
                .map(stored -> "the grants of " + stored.holder() + " in " + stored.namespace()).toList();
    }

    /** Tokens that are valid once their operations are committed, by application. */
    public record NewTokens(SortedMap<String, String> secrets, List<Operation> operations, List<String> withheld) {
        @Override
        public String toString() {
            return "tokens of " + secrets.keySet();
        }
    }

    /** Creates a token for each application, which reads the secrets of this namespace and cannot be renewed. */
    public NewTokens newTokens(Caller issuer, String description, SecureRandom random, Instant now) {
        Map<String, Long> present = tokens().stream()
                .collect(Collectors.groupingBy(Token::callerName, Collectors.counting()));
        NewTokens all = new NewTokens(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        for (Application application : applications()) {
            if (!Applications.mayIssue(issuer, view, application)) {
                all.withheld.add(
                        "a token of " + application.name() + ", whose grants reach beyond those of " + issuer.name());
                continue;
            }
            if (present.getOrDefault(application.name().toString(), 0L) >= TokenTable.MAX_PER_USER) {
                throw new AccessConflictException(
                        application.name() + " has " + TokenTable.MAX_PER_USER + " tokens; revoke some");
            }
            TokenSecret secret = TokenSecret.random(random);
            all.secrets.put(application.name().name(), secret.text());
            all.operations.add(Txn.when(List.of(Compare.exists(StoredApplication.key(application.name()))),
                    StoredToken.put(secret, new Token(secret.id(), issuer.name(), Role.APPLICATION, description, now,
                            now.plus(Tokens.MAX_TTL), SecretsRight.of(Set.of(namespace)),
                            new TokenScope(application.name(), Collections.emptySortedMap(), null, null, null)))));
        }
        return all;
    }

    private Optional<SecretsRight> without(SecretsRight right) {
        Set<NamespaceName> rest = new TreeSet<>(right.namespaces());
        return rest.remove(namespace) ? Optional.of(SecretsRight.of(rest)) : Optional.empty();
    }

    private static Operation ifUnchanged(KeyValue entry, PutKey put) {
        return Txn.when(List.of(Compare.modifiedAt(entry.key(), entry.modified())), put);
    }

    private boolean isOwn(Grantee holder) {
        return holder.kind() == Grantee.Kind.APPLICATION && holder.name().startsWith(namespace + ":")
                && StoredApplication.find(view, ApplicationName.parse(holder.name()))
                        .filter(one -> one.application().pipeline()).isEmpty();
    }

    private boolean isHere(StoredGrants stored) {
        return stored.namespace().equals(namespace);
    }

    private Stream<StoredGrants> grants() {
        return read(StoredGrants.ALL).map(StoredGrants::of);
    }

    private Stream<KeyValue> read(KeyRange range) {
        return view.read(range, Integer.MAX_VALUE).keys().stream();
    }
}
