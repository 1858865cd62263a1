package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitRevisions;
import dev.roster.server.config.GitRevisions.Snapshot;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.git.GitTree;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.FileSearch;
import dev.roster.server.config.spring.FileSearch.Taken;
import dev.roster.server.config.spring.FileSearch.UnusableFilesException;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.transfer.JoinedFiles;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Presents a namespace at one revision as the files Spring Cloud Config server would see, for one caller and response.
 *
 * <p>A Git-backed namespace has the files of its commit. In any other, {@code conf/orders.yml} is the item
 * {@code conf.orders.yml}, or else {@code conf.orders} if that is YAML. Gray releases are ignored, because these
 * clients would never learn that one was aborted.
 */
final class ConfigFiles implements FileSearch.Tree {

    /** Maximum memory for the documents of one response, in bytes as counted by {@link SpringDocuments#bytes}. */
    private static final int MAX_WEIGHT = 32 * 1024 * 1024;

    private static final List<String> GIT_EXTENSIONS = List.of(".yaml", ".yml", ".properties");
    private static final List<String> ITEM_EXTENSIONS = List.of(".json", ".yaml", ".yml", ".properties");

    private final ConfigView view;
    private final NamespaceName namespace;
    private final @Nullable GitTree git;
    private final @Nullable Snapshot snapshot;
    private final Set<String> unavailable;
    private final UnaryOperator<Release> conceal;
    private final Caller caller;
    private final Map<ItemKey, Long> tried = new HashMap<>();
    private final Map<String, Release> found = new HashMap<>();
    private boolean showsSecrets;
    private long weight;

    /**
     * Everything that a response depends on.
     *
     * @param layout the settings that map paths to items
     * @param tried the revision of each item that was looked for, 0 if it did not exist
     * @param read the items that the caller had to be allowed to read
     * @param showsSecrets whether the caller had to be allowed to read secrets
     */
    record Footprint(NamespaceName namespace, List<Object> layout, Map<ItemKey, Long> tried, List<AccessScope> read,
            boolean showsSecrets) {

        boolean isUnchanged(ReadView store) {
            ConfigView now = new ConfigView(store);
            return layout.equals(layoutOf(GitTree.find(store, namespace).orElse(null)))
                    && GitTree.whyMissing(store, namespace).isEmpty()
                    && tried.entrySet().stream()
                            .allMatch(item -> now.currentSince(item.getKey()).orElse(0) == item.getValue());
        }

        boolean allows(Caller caller) {
            return caller.maySomewhere(Role.READER, namespace, Kind.ITEMS)
                    && (!showsSecrets || caller.readsSecrets(namespace))
                    && read.stream().allMatch(place -> caller.may(Role.READER, place));
        }
    }

    ConfigFiles(ReadView store, NamespaceName namespace, Caller caller) {
        this(store, namespace, caller, null, UnaryOperator.identity());
    }

    /**
     * Presents a tag or commit of the namespace's repository instead of its items, unless that is null.
     *
     * @param conceal encrypts the values of such a file that have become secrets
     */
    ConfigFiles(ReadView store, NamespaceName namespace, Caller caller,
            @Nullable Snapshot snapshot, UnaryOperator<Release> conceal) {
        this.conceal = conceal;
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        this.view = new ConfigView(store);
        this.namespace = namespace;
        this.git = GitTree.find(store, namespace).orElse(null);
        this.snapshot = snapshot;
        this.unavailable = snapshot != null
                ? snapshot.unavailable()
                : Optional.ofNullable(git).stream().flatMap(tree -> tree.unavailable().stream())
                        .map(GitRevisions::lookupPath)
                        .collect(Collectors.toSet());
        this.caller = caller;
    }

    /** Fails while a namespace awaits its first commit: an empty response would start applications on defaults. */
    static void requireFetched(ReadView store, NamespaceName namespace, Caller caller) {
        GitTree.whyMissing(store, namespace).ifPresent(why -> {
            caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
            throw new GitUnavailableException("Namespace " + namespace + " follows Git and has no commit yet: " + why
                    + ". See the status of its Git source");
        });
    }

    /** Returns an application's active documents, highest precedence first, with their secrets encrypted. */
    List<Taken> search(EnvironmentQuery query, String label) {
        try {
            return new FileSearch(this, folders(query, label), query.fileNames(), query.profiles()).run();
        } catch (UnusableFilesException e) {
            throw new InvalidArgumentException("application", String.join(",", query.applications()),
                    "files with which Spring Boot starts, but: " + SecretText.mask(String.valueOf(e.getMessage())));
        }
    }

    /** Returns a file or its profile-specific variant. Unlike with properties, the first folder and profile win. */
    Optional<Release> findResource(EnvironmentQuery query, String label, String path) {
        String stem = stem(path);
        List<String> forms = Stream.concat(query.profiles().stream()
                .map(profile -> profile.equals("default")
                        ? path
                        : stem + "-" + profile + path.substring(stem.length())),
                Stream.of(path)).toList();
        // An import names the resources in an application's folder like orders.nginx.conf.
        Stream<String> folders = git == null
                ? Stream.concat(Stream.of(""), query.applications().stream().map(name -> name + "/"))
                : folders(query, label).stream();
        return folders
                .flatMap(folder -> forms.stream().flatMap(form -> find(folder + form).stream()))
                .findFirst().map(this::release);
    }

    /** Returns the item of a file that was found. */
    Release release(String path) {
        return Objects.requireNonNull(found.get(path), path);
    }

    /** Denies a caller who may not read the secrets of an item. */
    void requireSecrets(Release release) {
        caller.requireSecrets(namespace, "item " + release.item());
        showsSecrets = true;
    }

    /** Returns the commit, or else the revision of the last change or deletion of an item that was looked up. */
    String version() {
        if (snapshot != null) {
            return snapshot.commit();
        }
        return git != null
                ? git.commit()
                : Long.toString(
                        tried.keySet().stream().flatMap(item -> view.findLast(item).stream())
                                .mapToLong(ReleaseEntry::revision)
                                .reduce(found.values().stream().mapToLong(Release::rotation).max().orElse(0),
                                        Math::max));
    }

    /** Returns false for a tag or commit, whose files are no versions of items. */
    boolean arePublished() {
        return snapshot == null;
    }

    /** Returns a text that changes with a file and is the same on all members. */
    String state(Release release) {
        return release.item() + " " + (snapshot == null ? Long.toString(release.entry().version()) : snapshot.commit())
                + release.rotationSuffix();
    }

    Footprint footprint() {
        return new Footprint(namespace, layoutOf(git), Map.copyOf(tried),
                found.values().stream().map(release -> release.item().place()).toList(), showsSecrets);
    }

    @Override
    public List<String> extensions() {
        return git == null ? ITEM_EXTENSIONS : GIT_EXTENSIONS;
    }

    @Override
    public Optional<String> find(String path) {
        if (unavailable.contains(GitRevisions.lookupPath(path))) {
            throw unusable(path,
                    snapshot == null
                            ? "is broken or waits for a secret store, and has no earlier version. See the status of its Git source"
                            : "is binary, too large or an LFS pointer, or has a misplaced secret");
        }
        if (snapshot != null) {
            return Optional.ofNullable(snapshot.files().get(GitRevisions.lookupPath(path)))
                    .map(release -> take(path, release.item(), () -> withValues(path, release)));
        }
        if (git != null) {
            return git.item(path).filter(this::exists).map(item -> take(path, item));
        }
        String stem = stem(path);
        String usual = path.endsWith(".yaml") ? stem + ".yml" : path;
        return item(path).map(item -> take(path, item)).or(() -> item(stem)
                .filter(item -> usual.equals(stem + extension(view.findLast(item).orElseThrow().format()))
                        && item(usual).isEmpty())
                .map(item -> take(usual, item)));
    }

    @Override
    public List<SpringDocument> load(String path) {
        if (git != null && release(path).entry().format() == DocumentFormat.TEXT) {
            throw unusable(path, "is not valid Spring configuration");
        }
        SpringDocuments read = release(path).documents();
        weight += read.bytes();
        if (!read.complete() || weight > MAX_WEIGHT) {
            DocumentError flaw = read.flaw();
            throw new InvalidArgumentException("item", release(path).item(),
                    flaw == null
                            ? "fewer properties in the items of one application"
                            : flaw.expected() + " in line " + flaw.line());
        }
        return read.documents();
    }

    /** A tag or commit has passed no access rule, so it gets only the values that the published item has. */
    private Release withValues(String path, Release release) {
        view.missingValue(release).ifPresent(reference -> {
            throw unusable(path, "refers to " + reference + ", which the followed branch does not");
        });
        return view.withReferences(conceal.apply(release));
    }

    private GitUnavailableException unusable(String path, String why) {
        return new GitUnavailableException(
                "The file " + path.substring(path.lastIndexOf('/') + 1) + " of namespace " + namespace + " " + why);
    }

    private List<String> folders(EnvironmentQuery query, String label) {
        GitTree tree = git;
        return tree == null
                ? List.of("")
                : SearchFolders.of(tree.searchPaths(), () -> paths(tree), query,
                        label.isEmpty() ? tree.branch() : label);
    }

    private List<String> paths(GitTree tree) {
        return Stream.concat(snapshot == null ? tree.paths().stream() : snapshot.files().keySet().stream(),
                unavailable.stream()).toList();
    }

    private String take(String path, ItemKey item) {
        return take(path, item, () -> view.getRelease(item));
    }

    /** Denies access instead of skipping the file, since the client would not notice that it is missing. */
    private String take(String path, ItemKey item, Supplier<Release> version) {
        caller.require(Role.READER, item.place());
        if (!found.containsKey(path)) {
            Release release = git == null ? version.get() : JoinedFiles.ownFile(path, version.get());
            if (LfsPointer.matches(release.content())) {
                throw unusable(path, LfsPointer.PROBLEM);
            }
            weight += release.content().length();
            if (weight > MAX_WEIGHT) {
                throw new InvalidArgumentException("item", item, "fewer or smaller items for one application");
            }
            found.put(path, release);
        }
        return path;
    }

    private Optional<ItemKey> item(String path) {
        return Optional.of(path.replace('/', '.')).filter(Target::isItemName)
                .map(name -> new ItemKey(namespace, new ItemName(name)))
                .filter(this::exists);
    }

    private boolean exists(ItemKey item) {
        return tried.computeIfAbsent(item, _ -> view.currentSince(item).orElse(0)) != 0;
    }

    private static String stem(String path) {
        int dot = path.lastIndexOf('.');
        return dot > path.lastIndexOf('/') ? path.substring(0, dot) : path;
    }

    private static String extension(DocumentFormat format) {
        return switch (format) {
            case YAML -> ".yml";
            case TEXT -> ".txt";
            case PROPERTIES, JSON, TOML, XML -> "." + format.name().toLowerCase(Locale.ROOT);
        };
    }

    private static List<Object> layoutOf(@Nullable GitTree git) {
        return git == null
                ? List.of()
                : List.of(git.commit(), git.branch(), git.folder(), git.searchPaths(), git.revision());
    }
}
