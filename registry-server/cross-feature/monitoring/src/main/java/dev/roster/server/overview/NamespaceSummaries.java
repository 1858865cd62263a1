package dev.roster.server.overview;

import dev.roster.api.overview.RolloutEvent;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ItemAdoption;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.delivery.ItemSubscribers;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.gray.Audience;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.reference.ReferenceStatuses;
import dev.roster.server.coordination.ClaimDirectory;
import dev.roster.server.coordination.OrderedClaims;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokenExpiries;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects a namespace's status from all features. Thread-safe; reads no documents and calls no other member. */
public final class NamespaceSummaries {
    /** A contended lock held for this long needs attention; jobs that take turns finish sooner. */
    private static final Duration HELD_LONG = Duration.ofMinutes(15);

    /** Limit (Canaries): How long a rollout that was rolled back needs attention, unless another change follows. */
    private static final Duration AFTER_ROLLBACK = Duration.ofHours(24);

    private final Store store;
    private final RequestHistory requests;
    private final Causes causes;
    private final HealthSurvey survey;
    private final ItemAdoptions items;
    private final ChangeSets changeSets;
    private final GrayReleases grayReleases;
    private final ClaimDirectory claims;
    private final Emergencies emergencies;
    private final HostMaintenances hosts;
    private final TokenExpiries tokens;
    private final InstantSource clock;

    public NamespaceSummaries(Store store, HealthSurvey survey, ItemAdoptions items, ChangeSets changeSets,
            GrayReleases grayReleases, ClaimDirectory claims, Emergencies emergencies, HostMaintenances hosts,
            RequestHistory requests, Causes causes, TokenExpiries tokens, InstantSource clock) {
        this.requests = requests;
        this.causes = causes;
        this.store = store;
        this.survey = survey;
        this.items = items;
        this.changeSets = changeSets;
        this.grayReleases = grayReleases;
        this.claims = claims;
        this.emergencies = emergencies;
        this.hosts = hosts;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** Returns what the caller may read of a namespace. */
    public NamespaceSummary of(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return of(caller, namespace, items.all(caller, namespace));
    }

    /**
     * Returns what the caller may read of many namespaces, by name. Adds those in which the caller has a grant, so that
     * their presence does not reveal hidden content, and those with only locks, change sets, calls, tokens or a
     * Git source.
     *
     * @param withContent the namespaces with services, items or keys
     * @param contains text that names must contain
     */
    public List<NamespaceHealth> ofAll(Caller caller, List<NamespaceName> withContent, String contains) {
        List<NamespaceName> names = Stream
                .of(withContent, caller.rights().granted().keySet(), claims.namespacesWithLocks(),
                        changeSets.namespaces(), survey.namespacesWithMissingServices(), tokens.namespaces(caller),
                        GitMark.following(store.view()))
                .<NamespaceName>flatMap(Collection::stream).filter(name -> name.value().contains(contains))
                .filter(name -> caller.maySomewhere(Role.READER, name, null)).distinct().sorted().toList();
        Map<NamespaceName, List<ItemAdoption>> reported = items.reported(caller, names);
        return names.stream().map(name -> new NamespaceHealth(name,
                of(caller, name, reported.getOrDefault(name, List.of())), items.count(caller, name),
                caller.maySomewhere(Role.READER, name, AccessScope.Kind.ITEMS)
                        ? NamespaceRules.read(store.view(), name)
                        : null))
                .toList();
    }

    /** Groups the caller's summary of a namespace by application. */
    public NamespaceApplications applications(Caller caller, NamespaceName namespace, NamespaceSummary summary) {
        return new NamespaceApplications(store.view(), caller, namespace, summary, requests);
    }

    private NamespaceSummary of(Caller caller, NamespaceName namespace, List<ItemAdoption> adoptions) {
        boolean readsItems = caller.maySomewhere(Role.READER, namespace, AccessScope.Kind.ITEMS);
        boolean readsServices = caller.maySomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        List<GrayRelease> active = grayReleases.active(caller, namespace);
        return new NamespaceSummary(
                survey.byNeed(caller, namespace),
                adoptions, readsItems ? changeSets.pending(caller, namespace) : List.of(),
                readsItems ? NamespaceRules.read(store.view(), namespace).approvals() : 0,
                active, longHeld(caller, namespace),
                readsItems ? emergencies.waiting(caller, namespace).versions() : List.of(),
                readsServices ? hosts.list(caller, namespace).hosts() : List.of(),
                Stream.concat(Regression.ofStarts(store.view(), caller, namespace),
                        Regression.open(store.view(), caller, namespace).stream().filter(one -> one.undone()
                                || !requests.hasRecoveredSince(new ServiceKey(namespace, one.service()), one.at())))
                        .sorted(Comparator.comparing(Regression::at).reversed()).toList(),
                causes.in(namespace).stream().filter(one -> caller.may(Role.READER, one.service().place()))
                        .map(one -> one.shownTo(caller))
                        .sorted(Comparator.comparingDouble(one -> -one.rate().percent())).toList(),
                rollbacks(caller, namespace, active), tokens.in(caller, namespace),
                new ReferenceStatuses(store.view()).failing(namespace).stream()
                        .filter(one -> caller.may(Role.READER,
                                AccessScope.of(AccessScope.Kind.ITEMS, namespace, one.item())))
                        .toList(),
                GitSources.failure(store.view(), caller, namespace).orElse(null),
                CanaryState.of(store.view(), namespace).stream()
                        .filter(one -> one.isRunning() && caller.may(Role.READER, one.service().place())).toList());
    }

    private List<RolloutEvent> rollbacks(Caller caller, NamespaceName namespace, List<GrayRelease> active) {
        ReadView view = store.view();
        Instant oldest = clock.instant().minus(AFTER_ROLLBACK);
        Stream<RolloutEvent> gray = grayReleases.ended(namespace, item -> caller.may(Role.READER, item.place()))
                .takeWhile(one -> one.timeline().getLast().at().isAfter(oldest))
                .filter(one -> one.status() == GrayRelease.Status.ROLLED_BACK
                        && new ConfigView(view).history(one.item(), Long.MAX_VALUE, 1)
                                .versions().stream().allMatch(last -> last.version() <= one.version()))
                .map(one -> new RolloutEvent("gray_release", one.item().name().value(), Long.toString(one.version()),
                        "rolled_back",
                        one.timeline().getLast().at(), null, one.timeline().getLast().detail()));
        Stream<RolloutEvent> canaries = CanaryState.of(view, namespace).stream()
                .filter(one -> one.since().isAfter(oldest) && caller.may(Role.READER, one.service().place()))
                .map(one -> one.describe(view)).filter(one -> one.status().equals("rolled_back"));
        Stream<RolloutEvent> stranded = active.stream()
                .filter(this::hasLostItsInstances)
                .map(one -> new RolloutEvent("gray_release", one.item().name().value(), Long.toString(one.version()),
                        "running", one.stepSince(), null, null));
        return Stream.of(gray, canaries, stranded).flatMap(events -> events)
                .sorted(Comparator.comparing(RolloutEvent::since).reversed()).toList();
    }

    /** Such a release selects no further instance, since it may have stopped these, and so it cannot advance. */
    private boolean hasLostItsInstances(GrayRelease release) {
        Audience audience = release.audience();
        if (audience == null || audience.clients().size() < 2 || audience.percentage() > 0
                || release.status() != GrayRelease.Status.RUNNING) {
            return false;
        }
        ItemSubscribers all = grayReleases.trial(release).clients();
        List<String> serving = all.serving().stream().map(one -> one.client().value()).toList();
        return all.complete() && !serving.isEmpty() && serving.size() < audience.known()
                && Collections.disjoint(serving, audience.clients());
    }

    /** The store does not record when a lock was acquired, so the holder's waiting time counts too. */
    private List<OrderedClaims> longHeld(Caller caller, NamespaceName namespace) {
        Instant before = clock.instant().minus(HELD_LONG);
        return claims.contendedLocks(caller, namespace).stream()
                .filter(lock -> lock.claims().getFirst().since().isBefore(before))
                .sorted(Comparator.comparing(lock -> lock.claims().getFirst().since())).toList();
    }
}
