package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.ItemContendedException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
import dev.roster.server.config.ConfigException.TooManyItemsException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigException.VersionNotFoundException;
import dev.roster.server.config.ConfigException.VersionRequiredException;
import dev.roster.server.config.ConfigView.HistoryPage;
import dev.roster.server.config.ConfigView.ItemPage;
import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes, rolls back, deletes and finds configuration. May be used by any thread; methods that change something wait
 * for the store. Reads show this member's replica.
 *
 * <p>Every change, and every list of changes, is one transaction, which holds only if the items are just as they were when it
 * was decided; otherwise the decision is made anew from what is there then. Decisions are made from a view that shows all that was acknowledged
 * before, so that nobody is refused because this member is behind. Each change makes a version, deletions included, and
 * drops those that the namespace does not keep any longer.
 */
public final class ConfigReleases {

    /**
     * How many versions of an item are kept, the current one included, unless the namespace has a {@link HistoryPolicy}. Older
     * ones cannot be read or restored.
     */
    public static final int MAX_HISTORY = 100;

    /** Longest document that is parsed in some tenths of a millisecond. */
    private static final int LIGHT_CHARACTERS = 2048;

    /** Aliases, several documents, placeholders, what Spring Boot is run for, and escapes that could spell any of it. */
    private static final Pattern MAY_TAKE_LONG = Pattern.compile("\\*|---|\\$\\{|(?i:spring)|\\\\");

    /** Items that a line of the log names. */
    private static final int MAX_NAMED = 10;

    private static final Logger log = LoggerFactory.getLogger(ConfigReleases.class);

    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._-]{0,128}");

    private final Store store;
    private final InstantSource clock;
    private final ConfigMetrics metrics;
    private final SecretVault vault;
    private final Upstream upstream;

    /** Makes releases of documents without secrets; those with some are refused. */
    public ConfigReleases(Store store, InstantSource clock, MeterRegistry meters) {
        this(store, clock, meters, SecretVault.closed(store, clock));
    }

    /**
     * Makes the releases.
     *
     * @param clock tells when a version was made; nothing is decided by it
     * @param meters told of every change
     * @param vault encrypts secrets before they are stored
     */
    public ConfigReleases(Store store, InstantSource clock, MeterRegistry meters, SecretVault vault) {
        this(store, clock, meters, vault, Upstream.NONE);
    }

    /** Makes releases whose changes go to an upstream first, in namespaces that follow Git. */
    public ConfigReleases(Store store, InstantSource clock, MeterRegistry meters, SecretVault vault,
            Upstream upstream) {
        this.upstream = upstream;
        this.vault = vault;
        this.store = store;
        this.clock = clock;
        this.metrics = new ConfigMetrics(meters);
    }

    /**
     * Publishes a document as the next version of an item.
     *
     * @throws VersionMismatchException if the expectation is not met
     * @throws VersionRequiredException if the item exists and nothing is expected
     * @throws ReviewRequiredException if the namespace asks for review
     */
    public Published publish(Caller caller, ItemKey item, Publication publication, Expectation expected) {
        return apply(caller, new ItemChange.Publish(item, publication, expected));
    }

    /**
     * Tells whether publishing a document surely takes no longer than other requests do. It is short and cannot unfold, has no secrets,
     * is checked against no schema or quota, and goes to no repository.
     */
    public boolean isLight(ItemKey item, String content) {
        if (content.length() > LIGHT_CHARACTERS || MAY_TAKE_LONG.matcher(content).find()
                || SecretText.concerns(content)) {
            return false;
        }
        ReadView view = store.view();
        return view.find(GitMark.of(item.namespace())).isEmpty()
                && NamespaceQuota.of(view, item.namespace()).items() == NamespaceQuota.NONE
                && !new DocumentChecks(view).hasRulesFor(item.namespace(), item.name().value());
    }

    /**
     * Publishes the document of an earlier version again, as the next version.
     *
     * @param expectedVersion the version believed to be current, null if nothing is
     * @param toVersion the version whose document is wanted
     * @param comment why, to {@value Publication#MAX_COMMENT_CHARACTERS} characters, null if not said
     * @throws ItemNotFoundException if the item does not exist
     * @throws VersionMismatchException if another version is current
     * @throws VersionRequiredException if no version is expected
     * @throws VersionNotFoundException if that version never was, is no longer kept or records a deletion
     * @throws ReviewRequiredException if the namespace asks for review
     */
    public Release rollBack(Caller caller, ItemKey item, @Nullable Long expectedVersion, long toVersion,
            @Nullable String comment) {
        return apply(caller, new ItemChange.RollBack(item, expectedVersion, toVersion, comment)).release();
    }

    /**
     * Deletes an item. Its history stays, and the next publication goes on counting.
     *
     * @param expectedVersion the version believed to be current, null if nothing is
     * @return the version that records the deletion
     * @throws ItemNotFoundException if the item does not exist
     * @throws VersionMismatchException if another version is current
     * @throws VersionRequiredException if no version is expected
     * @throws ReviewRequiredException if the namespace asks for review
     */
    public ReleaseEntry delete(Caller caller, ItemKey item, @Nullable Long expectedVersion) {
        return apply(caller, new ItemChange.Delete(item, expectedVersion, null)).release().entry();
    }

    /**
     * Publishes the document again that a deleted item had last.
     *
     * @param expectedVersion the version that records the deletion, null if nothing is believed
     * @param comment why, to {@value Publication#MAX_COMMENT_CHARACTERS} characters, null if not said
     * @throws ItemNotFoundException if there never was such an item
     * @throws VersionMismatchException if the item exists, or another version records its deletion
     * @throws VersionRequiredException if no version is expected
     * @throws ReviewRequiredException if the namespace asks for review
     */
    public Release undelete(Caller caller, ItemKey item, @Nullable Long expectedVersion, @Nullable String comment) {
        return apply(caller, new ItemChange.Undelete(item, expectedVersion, comment)).release();
    }

    private Published apply(Caller caller, ItemChange change) {
        return apply(caller, List.of(change)).getFirst();
    }

    /**
     * Makes changes of items, all of them or none.
     *
     * @param changes 1 to {@value ChangePlan#MAX_CHANGES}, each of another item
     * @return what came of each, in the same order and at the same revision
     * @throws ConfigException why one of them was refused, as for that change alone
     * @throws InvalidArgumentException if they are too many, or too large together
     */
    public List<Published> apply(Caller caller, List<ItemChange> changes) {
        return apply(caller, changes, null);
    }

    /**
     * Makes changes of items, all of them or none, and lets them pass where their namespace asks for review.
     *
     * @param changes 1 to {@value ChangePlan#MAX_CHANGES}, each of another item of one namespace
     * @param emergency why they cannot wait for review, see {@link Emergency#of}; null if they can
     */
    public List<Published> apply(Caller caller, List<ItemChange> changes, @Nullable Emergency emergency) {
        changes.forEach(change -> caller.require(Role.EDITOR, change.item().place()));
        SortedSet<NamespaceName> namespaces = new TreeSet<>();
        changes.forEach(change -> namespaces.add(change.item().namespace()));
        return commit(view -> {
            List<Compare> rules = new ArrayList<>();
            boolean passed = false;
            for (NamespaceName namespace : namespaces) {
                if (NamespaceRules.read(view, namespace).reviewRequired()) {
                    if (emergency == null) {
                        throw new ReviewRequiredException(namespace);
                    }
                    passed = true;
                }
                rules.add(NamespaceRules.unchanged(view, namespace));
            }
            return new ChangePlan(caller.name(), changes, rules, versions -> List.of())
                    .reviewedAfterwards(passed ? emergency : null);
        });
    }

    /**
     * Carries out a plan by one transaction. Checks no access and no rules of namespaces: whoever plans does. In a namespace
     * that follows Git the changes go {@linkplain Upstream upstream} first, or are refused.
     *
     * @param planner plans from what is there; called again when that has changed meanwhile
     * @return what came of each change, in the order of the plan
     */
    public List<Published> commit(Function<ReadView, ChangePlan> planner) {
        return commit(planner, (compares, operations) -> Outcome
                .await(store.commit(new Txn(compares, operations, List.of()))));
    }

    /**
     * Carries out a plan, as {@link #commit(Function)} does, by a transaction that somebody else proposes.
     *
     * @param proposer told what must hold and what to do then; it may do that in any way that is one transaction
     */
    public List<Published> commit(Function<ReadView, ChangePlan> planner,
            BiFunction<List<Compare>, List<Operation>, TxnResult> proposer) {
        return carryOut(planner, (view, proposal) -> proposeEdit(view, proposal, proposer));
    }

    /** Carries out a plan whose changes come from the repository that their namespace follows. */
    public List<Published> commitFetched(Function<ReadView, ChangePlan> planner,
            BiFunction<List<Compare>, List<Operation>, TxnResult> proposer) {
        return carryOut(planner, (_, proposal) -> proposer.apply(proposal.compares(), proposal.operations()));
    }

    private List<Published> carryOut(Function<ReadView, ChangePlan> planner,
            BiFunction<ReadView, Proposal, TxnResult> proposer) {
        AtomicReference<ChangePlan> last = new AtomicReference<>();
        return OptimisticChange.byThePresent(store, view -> {
            ChangePlan plan = planner.apply(view);
            last.set(plan);
            Emergency emergency = plan.emergency();
            if (emergency != null) {
                NamespaceName namespace = plan.changes().getFirst().item().namespace();
                emergency.note(namespace);
                Emergencies.requireRoom(view, namespace);
            }
            Proposal proposal = new Proposal(plan, decide(view, plan));
            TxnResult result = proposer.apply(view, proposal);
            if (result.succeeded()) {
                List<ChangeDecision> decisions = proposal.decisions();
                decisions.forEach(decision -> metrics.recordChange(decision.entry().action()));
                if (emergency != null) {
                    metrics.recordEmergency();
                    tell(emergency, decisions);
                }
                return Optional.of(decisions.stream().map(decision -> published(decision, result.revision())).toList());
            }
            return Optional.<List<Published>>empty();
        }).orElseThrow(() -> new ItemContendedException(last.get().changes().getFirst().item()));
    }

    private static void tell(Emergency emergency, List<ChangeDecision> decisions) {
        int rest = decisions.size() - MAX_NAMED;
        log.warn("{} has published {}{} without the review that the namespace asks for: {}", emergency.by(),
                decisions.stream().limit(MAX_NAMED)
                        .map(decision -> "version " + decision.entry().version() + " of " + decision.state().item())
                        .collect(Collectors.joining(", ")),
                rest > 0 ? " and " + rest + " others" : "", emergency.reason());
    }

    private List<ChangeDecision> decide(ReadView view, ChangePlan plan) {
        Instant now = clock.instant();
        // Whoever may not read a secret must not find out by a schema what it says.
        Optional<Caller> caller = AuditContext.current().map(AuditContext.Act::caller);
        DocumentChecks checks = new DocumentChecks(view, ConfigChecks.tokens(vault,
                namespace -> caller.filter(one -> one.readsSecrets(namespace)).isPresent()));
        plan.changes().forEach(change -> check(checks, change));
        List<ChangeDecision> decisions = plan.changes().stream()
                .map(change -> ChangeDecision.of(view, change, plan.author(), now, vault)).toList();
        checkRoom(view, decisions);
        int bytes = decisions.stream().mapToInt(ChangeDecision::weight).sum();
        int most = plan.size().maxContentBytes();
        if (bytes > most) {
            throw new InvalidArgumentException("changes", bytes + " bytes of content",
                    "at most " + most + " bytes of content together");
        }
        return decisions;
    }

    private static void checkRoom(ReadView view, List<ChangeDecision> decisions) {
        Map<NamespaceName, Long> added = decisions.stream()
                .collect(Collectors.groupingBy(decision -> decision.state().item().namespace(),
                        Collectors.summingLong(ChangeDecision::growth)));
        added.forEach((namespace, items) -> {
            int most = NamespaceQuota.of(view, namespace).items();
            if (items > 0 && most != NamespaceQuota.NONE
                    && view.count(ConfigKeys.heads(namespace, "")) + items > most) {
                throw new TooManyItemsException(namespace, most);
            }
        });
    }

    /** Rollbacks and the end of a gray release are not checked: what was published once may be published again. */
    private static void check(DocumentChecks checks, ItemChange change) {
        switch (change) {
            case ItemChange.Publish publish -> publish.publication().requireAllowed(publish.item(), checks);
            case ItemChange.Stage stage -> stage.publication().requireAllowed(stage.item(), checks);
            case ItemChange.RollBack _,ItemChange.Delete _,ItemChange.Undelete _,ItemChange.Promote _ -> {
            }
        }
    }

    private TxnResult proposeEdit(ReadView view, Proposal proposal,
            BiFunction<List<Compare>, List<Operation>, TxnResult> proposer) {
        List<NamespaceName> namespaces = proposal.namespaces();
        NamespaceName following = namespaces.stream().filter(one -> view.find(GitMark.of(one)).isPresent()).findFirst()
                .orElse(null);
        if (following == null) {
            namespaces.forEach(namespace -> proposal.require(Compare.absent(GitMark.of(namespace))));
            return proposer.apply(proposal.compares(), proposal.operations());
        }
        if (namespaces.size() > 1) {
            throw new FollowsGitException(following, "change it apart from other namespaces");
        }
        return upstream.push(view, proposal.versions(), proposal.compares(), pushed -> {
            proposal.add(pushed);
            return proposer.apply(proposal.compares(), proposal.operations());
        });
    }

    private static Published published(ChangeDecision decision, Revision revision) {
        ItemState before = decision.state();
        return new Published(
                new Release(before.item(), decision.entry().at(revision.value()), decision.content()),
                before.current() == null);
    }

    /** Returns the current version of an item, if the item exists. */
    public Optional<Release> findRelease(Caller caller, ItemKey item) {
        return view(caller, item).findRelease(item);
    }

    /**
     * Returns the current version of an item.
     *
     * @throws ItemNotFoundException if the item does not exist
     */
    public Release getRelease(Caller caller, ItemKey item) {
        return view(caller, item).getRelease(item);
    }

    /**
     * Returns a version of an item, be it current or not, also after the item was deleted.
     *
     * @throws ItemNotFoundException if there never was such an item
     * @throws VersionNotFoundException if that version never was, is no longer kept or records a deletion
     */
    public Release getVersion(Caller caller, ItemKey item, long version) {
        return view(caller, item).getRelease(item, version);
    }

    /**
     * Lists the versions of an item, newest first, also after the item was deleted.
     *
     * @param limit most versions wanted, 1 or more
     * @param from where the page begins, null for the first page
     * @throws ItemNotFoundException if there never was such an item
     * @throws dev.roster.server.store.StoreException.RevisionCompactedException if the revision of the pages before is no longer kept
     */
    public HistoryPage listVersions(Caller caller, ItemKey item, int limit, HistoryPage.@Nullable Position from) {
        caller.require(Role.READER, item.place());
        ConfigView view = view(from == null ? null : from.revision());
        if (view.findLast(item).isEmpty()) {
            throw new ItemNotFoundException(item);
        }
        return view.history(item, from == null ? Long.MAX_VALUE : from.before(), limit);
    }

    /**
     * Lists items by name.
     *
     * @param prefix what names must begin with, possibly empty
     * @param limit most items wanted, 1 or more
     * @param from where the page begins, null for the first page
     * @throws dev.roster.server.store.StoreException.RevisionCompactedException if the revision of the pages before is no longer kept
     */
    public ItemPage listItems(Caller caller, NamespaceName namespace, String prefix, int limit,
            ItemPage.@Nullable Position from) {
        checkListing(caller, namespace, prefix);
        return view(from == null ? null : from.revision()).items(namespace, prefix, from == null ? null : from.after(),
                item -> caller.may(Role.READER, item.place()), limit);
    }

    /** Lists deleted items in the same way, each with the version that records its deletion. */
    public ItemPage listDeleted(Caller caller, NamespaceName namespace, String prefix, int limit,
            ItemPage.@Nullable Position from) {
        checkListing(caller, namespace, prefix);
        return view(from == null ? null : from.revision()).deletedItems(namespace, prefix,
                from == null ? null : from.after(),
                item -> caller.may(Role.READER, item.place()), limit);
    }

    private static void checkListing(Caller caller, NamespaceName namespace, String prefix) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        if (!PREFIX.matcher(prefix).matches()) {
            throw new InvalidArgumentException("prefix", prefix,
                    "at most 128 letters, digits, dots, hyphens and underscores");
        }
    }

    private ConfigView view(Caller caller, ItemKey item) {
        caller.require(Role.READER, item.place());
        return view(null);
    }

    private ConfigView view(@Nullable Long revision) {
        return new ConfigView(revision == null ? store.view() : store.viewAt(new Revision(revision)));
    }

    /**
     * What came of a publication.
     *
     * @param release the version that is now current
     * @param first whether there was no such item before, be it that there never was or that it had been deleted
     */
    public record Published(Release release, boolean first) {}
}
