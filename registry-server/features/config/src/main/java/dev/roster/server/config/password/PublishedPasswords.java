package dev.roster.server.config.password;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigReleases.Published;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ConfigView.ItemPage;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.secret.PlainPasswords;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Lists the {@link PlainPasswords} of current versions, and encrypts them in new versions. Thread-safe. */
public final class PublishedPasswords implements NamespaceMemory {
    private static final int MAX_NAMES = 20;
    private static final int MAX_NAME_CHARACTERS = 200;
    /** One call reads no more than this. The next one goes further, since what was read is cached. */
    private static final int MAX_READ_CHARACTERS = 2 * 1024 * 1024;
    private static final int MAX_CACHED = 100_000;
    private static final String COMMENT = "Encrypt passwords";

    private final Store store;
    private final ConfigReleases releases;
    private final ChangeSets changeSets;
    private final Map<ItemKey, Item> cache = new ConcurrentHashMap<>();

    public PublishedPasswords(Store store, ConfigReleases releases, ChangeSets changeSets) {
        this.store = store;
        this.releases = releases;
        this.changeSets = changeSets;
    }

    /** A current version, with the names of its first plain passwords. */
    public record Item(ItemKey key, ReleaseEntry current, List<String> properties) {}

    /**
     * The items with plain passwords.
     *
     * @param items no more than can be changed together
     * @param complete false if there may be more
     */
    public record Listing(List<Item> items, boolean complete, boolean followsGit) {}

    /**
     * The result of {@link #encrypt}.
     *
     * @param changeSet the one that waits for review instead of new versions, null if there is none
     */
    public record Encrypted(List<Release> versions, @Nullable Long changeSet) {}

    /**
     * Lists the items with plain passwords that the caller may read.
     *
     * @param names only these items; empty for all
     */
    public Listing list(Caller caller, NamespaceName namespace, Set<String> names) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        ReadView stored = store.view();
        ConfigView view = new ConfigView(stored);
        ItemPage page = view.items(namespace, "", null,
                item -> (names.isEmpty() || names.contains(item.name().value()))
                        && ReferenceRules.applyTo(item.name().value()) && caller.may(Role.READER, item.place()),
                ItemAdoptions.MAX_ITEMS);
        if (cache.size() > MAX_CACHED) {
            cache.clear();
        }
        List<Item> found = new ArrayList<>();
        long read = 0;
        for (ItemPage.Entry entry : page.items()) {
            if (read > MAX_READ_CHARACTERS || found.size() == ChangePlan.MAX_CHANGES) {
                return new Listing(found, false, followsGit(stored, namespace));
            }
            Item item = cache.get(entry.item());
            if (item == null || !item.current.equals(entry.current())) {
                Release release = view.getRelease(entry.item());
                read += release.content().length();
                item = new Item(entry.item(), entry.current(), passwords(release).stream().map(DocumentText::path)
                        .map(path -> path.substring(0, Math.min(path.length(), MAX_NAME_CHARACTERS))).distinct()
                        .limit(MAX_NAMES).toList());
                cache.put(entry.item(), item);
            }
            if (!item.properties.isEmpty()) {
                found.add(item);
            }
        }
        return new Listing(found, !page.more(), followsGit(stored, namespace));
    }

    /**
     * Publishes items with their plain passwords encrypted, all or none, or requests the review that the namespace requires.
     *
     * @param versions the current version of each item, as the caller has seen it
     * @throws FollowsGitException if the namespace follows Git, where the values would stay readable
     */
    public Encrypted encrypt(Caller caller, NamespaceName namespace, Map<ItemName, Long> versions) {
        if (versions.isEmpty() || versions.size() > ChangePlan.MAX_CHANGES) {
            throw new InvalidArgumentException("items", versions.size() + " items",
                    "1 to " + ChangePlan.MAX_CHANGES + " items");
        }
        versions.keySet().forEach(name -> caller.require(Role.EDITOR, new ItemKey(namespace, name).place()));
        ReadView view = Outcome.await(store.linearizableView());
        if (followsGit(view, namespace)) {
            throw new FollowsGitException(namespace,
                    "replace each password in the repository with a reference such as {roster}APPLICATION/NAME#password");
        }
        List<ItemChange> changes = versions.entrySet().stream()
                .map(one -> change(new ConfigView(view), new ItemKey(namespace, one.getKey()), one.getValue()))
                .toList();
        if (!NamespaceRules.read(view, namespace).reviewRequired()) {
            return new Encrypted(releases.apply(caller, changes).stream().map(Published::release).toList(), null);
        }
        // A change set would notice an outdated version only when it is published.
        var _ = releases.previewApproved(caller, view, changes);
        return new Encrypted(List.of(),
                changeSets.create(caller, namespace, new About(COMMENT, null), changes, true).key().id());
    }

    private static ItemChange change(ConfigView view, ItemKey item, long version) {
        Release release = view.getRelease(item, version);
        if (passwords(release).isEmpty() || !ReferenceRules.applyTo(item.name().value())) {
            throw new InvalidArgumentException("items", item.name(), "an item with a password in plain text");
        }
        DocumentFormat format = release.entry().format();
        return new ItemChange.Publish(item,
                new Publication(format, PlainPasswords.markAll(item.name().value(), format, release.content()), COMMENT,
                        false),
                new ItemChange.Expectation.Version(version));
    }

    private static List<DocumentText> passwords(Release release) {
        return PlainPasswords.find(release.entry().format(), release.content());
    }

    private static boolean followsGit(ReadView view, NamespaceName namespace) {
        return view.find(GitMark.of(namespace)).isPresent();
    }

    @Override
    public void forget(NamespaceName namespace) {
        cache.keySet().removeIf(item -> item.namespace().equals(namespace));
    }
}
