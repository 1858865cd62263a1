package dev.roster.server.retirement;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.security.OnboardingRequest;
import dev.roster.api.security.OnboardingResult;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Application;
import dev.roster.server.security.ApplicationAccess;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.ApplicationSetup;
import dev.roster.server.security.Applications;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates applications, unless the name would take something from another one unasked. Thread-safe; blocks on the store. */
public final class Onboardings {

    private final Store store;
    private final Applications applications;
    private final SecureRandom random;
    private final InstantSource clock;

    public Onboardings(Store store, Applications applications, SecureRandom random, InstantSource clock) {
        this.store = store;
        this.applications = applications;
        this.random = random;
        this.clock = clock;
    }

    /** Creates or updates an account alone. */
    public Application put(Caller caller, ApplicationName name, @Nullable List<String> profiles) {
        caller.require(Role.ADMIN, AccessScope.of(name.namespace()));
        Deletions.require(checkName(Outcome.await(store.linearizableView()), name).stream().toList());
        return applications.put(caller, name, profiles);
    }

    /** Sets an application up in several environments, after checking the whole request. */
    public OnboardingResult setUp(Caller caller, String application, OnboardingRequest request) {
        var wanted = new ApplicationSetup.Request(request.namespaces(), request.team(), request.members(),
                Boolean.TRUE.equals(request.onCall()), request.profiles(), Boolean.TRUE.equals(request.secrets()));
        return OptimisticChange.byThePresent(store, view -> {
            ApplicationSetup setup = new ApplicationSetup(caller, view, application, wanted, random, clock.instant());
            Deletions.require(setup.names().stream()
                    .flatMap(name -> Stream.of(newEnvironment(view, name.namespace()), checkName(view, name),
                            takenItems(view, name)))
                    .flatMap(Optional::stream).toList());
            return Optional.of(result(setup)).filter(_ -> setup.commit(store));
        }).orElseThrow(() -> new AccessConflictException("rights are being changed concurrently, try again"));
    }

    private static OnboardingResult result(ApplicationSetup setup) {
        return new OnboardingResult(setup.groupCreated(), setup.added().stream()
                .map(one -> new OnboardingResult.OnboardedEnvironment(one.account().name().namespace().value(),
                        one.created(),
                        one.account().profiles(), one.granted().stream().map(Object::toString).toList(), one.token()))
                .toList());
    }

    /** Rejects a bad name for a new account, and returns the confirmation that the name of a retired application needs. */
    static Optional<Deletion> checkName(ReadView view, ApplicationName name) {
        ApplicationAccess access = new ApplicationAccess(view, name);
        if (access.account().isPresent()) {
            return Optional.empty();
        }
        access.checkNewName();
        return RetiredRecord.find(view, name).filter(record -> record.whole()
                && (!record.items().isEmpty() || !new ApplicationParts(view, name, true).secrets(false).isEmpty()))
                .map(_ -> Deletions.question("retired:" + name.namespace() + '/' + name.name(),
                        "the new application would take over the secrets and the item history of the retired "
                                + name.name()
                                + " in " + name.namespace() + "; to bring that one back instead, use 'app undelete'"));
    }

    private static Optional<Deletion> newEnvironment(ReadView view, NamespaceName namespace) {
        return Optional
                .of(Deletions.question("environment:" + namespace, "there is no environment " + namespace + " yet"))
                .filter(_ -> Environments.find(view, namespace).isEmpty());
    }

    /** The items {@code orders-api…} count as profiles of {@code orders} until there is an application of that name. */
    private static Optional<Deletion> takenItems(ReadView view, ApplicationName name) {
        if (ApplicationItems.isApplication(view, name.namespace(), name.name())) {
            return Optional.empty();
        }
        ApplicationParts parts = new ApplicationParts(view, name, true);
        return parts.access.ownedPrefix().filter(_ -> !parts.items.isEmpty() || !parts.doubtful.isEmpty())
                .map(other -> Deletions.question("items:" + name.namespace() + '/' + name.name(), "the items named "
                        + name.name() + " in " + name.namespace() + " belong to " + other
                        + ", whose owners would lose them"));
    }
}
