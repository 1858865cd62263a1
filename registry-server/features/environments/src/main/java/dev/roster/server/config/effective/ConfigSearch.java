package dev.roster.server.config.effective;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.Release;
import dev.roster.server.config.effective.ConfigSearch.SearchPage.Hit;
import dev.roster.server.config.effective.ConfigSearch.SearchPage.Position;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.LineIndex;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.config.format.WrittenScalars;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Searches the current versions of all items. Thread-safe; uses the local replica.
 *
 * <p>There is no index: a search scans documents. A page scans at most {@link #MAX_CHARACTERS} characters plus one
 * item, so a large search takes several pages, some of which may be empty.
 */
public final class ConfigSearch {

    /** Maximum length of a line or value in a hit. */
    public static final int MAX_LINE_CHARACTERS = 200;

    /**
     * Limit (Configuration): Characters read for one page of a search.
     *
     * <p>About a tenth of a second.
     */
    static final int MAX_CHARACTERS = 8 * 1024 * 1024;

    /** Limit (Configuration): Documents read for one page of a search. */
    static final int MAX_ITEMS = 5_000;

    /** About how many characters are scanned in the time that it takes to parse one. */
    private static final int PARSING_COST = 8;

    /** Words of a relaxed text that appear in the relaxed document; not a number that may be a list index. */
    private static final Pattern WORD = Pattern.compile("(?!(?<=[a-z*]\\.)\\d++(\\.[a-z]|$))(?<![a-z0-9])[a-z0-9]++");

    /** People search for {@code 1.10} as they have written it, not for the number 1.1. */
    private static final ParseCache.Reader<DocumentProperties> SEARCHED = new ParseCache.Reader<>((format, content) -> {
        String masked = SecretText.mask(content);
        return DocumentProperties.read(format, format == DocumentFormat.YAML ? WrittenScalars.quote(masked) : masked);
    }, DocumentProperties::bytes);

    private final Store store;

    public ConfigSearch(Store store) {
        this.store = store;
    }

    /**
     * Returns one page of hits.
     *
     * @param limit most hits wanted, 1 or more
     * @param from where the page begins, null for the first page
     * @throws dev.roster.server.store.StoreException.RevisionCompactedException if the revision of the pages before is
     *     no longer kept
     */
    public SearchPage search(Caller caller, SearchQuery query, int limit, @Nullable Position from) {
        ReadView stored = from == null ? store.view() : PastSecrets.viewAt(store, new Revision(from.revision()));
        ConfigView view = new ConfigView(stored);
        List<ItemKey> items = view.itemKeys(query.namespace(), from == null ? null : from.item(),
                item -> caller.may(Role.READER, item.place()), MAX_ITEMS + 1);
        List<Hit> found = new ArrayList<>();
        long read = 0;
        for (int i = 0; i < items.size(); i++) {
            ItemKey item = items.get(i);
            if (i == MAX_ITEMS || read > MAX_CHARACTERS || found.size() == limit) {
                return new SearchPage(view.revision(), found, new Position(view.revision(), item, 0));
            }
            if (!query.labels().isEmpty() && !query.inDetails(ItemNotes.read(stored, item))) {
                continue;
            }
            Release release = view.getRelease(item);
            read += release.content().length();
            List<Hit> hits = hits(release, query);
            int skip = from != null && i == 0 && item.equals(from.item()) ? Math.min(from.skip(), hits.size()) : 0;
            int taken = Math.min(hits.size() - skip, limit - found.size());
            found.addAll(hits.subList(skip, skip + taken));
            if (skip + taken < hits.size()) {
                return new SearchPage(view.revision(), found, new Position(view.revision(), item, skip + taken));
            }
        }
        return new SearchPage(view.revision(), found, null);
    }

    /**
     * Finds the properties whose path or value contains a text, or the lines of documents without properties. Parses
     * only documents that contain all words of the text. Scans as much as one page, and stops between items.
     *
     * @param namespace where to search, null for everywhere
     * @param text in lower case; with {@code *} it is also treated as a path pattern, as in {@link SearchQuery}
     * @param from the item to begin with, null for the first
     */
    public static Scan scan(ConfigView view, Caller caller, @Nullable NamespaceName namespace, String text,
            @Nullable ItemKey from,
            Consumer<Hit> found) {
        List<ItemKey> items = view.itemKeys(namespace, from, item -> caller.may(Role.READER, item.place()),
                MAX_ITEMS + 1);
        SearchQuery query = new SearchQuery(namespace, text, null);
        Predicate<String> paths = text.contains("*") ? PathPattern.of(text)::matches : query.inName();
        long read = 0;
        for (int i = 0; i < items.size(); i++) {
            if (i == MAX_ITEMS || read > MAX_CHARACTERS) {
                return new Scan(i, new Position(view.revision(), items.get(i), 0));
            }
            Release stored = view.getRelease(items.get(i));
            Release release = masked(stored);
            String content = release.content();
            read += content.length();
            if (hasWords(content, text)) {
                read += (long) PARSING_COST * content.length();
                List<DocumentProperty> all = read(stored);
                List<Hit> hits = all.isEmpty()
                        ? lines(release, query, all)
                        : properties(release, all, one -> paths.test(one.path()) || query.inText(one.value()));
                hits.forEach(found);
            }
        }
        return new Scan(items.size(), null);
    }

    /** A quick test that saves parsing most documents. */
    private static boolean hasWords(String content, String text) {
        return WORD.matcher(SearchQuery.relaxed(text.replaceAll("\\[\\d+]", "."))).results().map(MatchResult::group)
                .allMatch(SearchQuery.relaxed(content)::contains);
    }

    /** Secrets are masked before searching, since both hits and misses would leak their content. */
    private static Release masked(Release stored) {
        return new Release(stored.item(), stored.entry(), SecretText.mask(stored.content()));
    }

    private static List<Hit> hits(Release stored, SearchQuery query) {
        Release release = masked(stored);
        String path = query.path();
        if (query.isForItems()) {
            return List.of(new Hit(release.item(), release.entry().version(), 1,
                    cut(release.content().lines().findFirst().orElse("")), null, null));
        }
        if (path == null) {
            return lines(release, query,
                    hasWords(release.content(), Objects.requireNonNull(query.text())) ? read(stored) : List.of());
        }
        PathPattern pattern = PathPattern.of(path);
        return properties(release, read(stored), one -> pattern.matches(one.path()) && query.inText(one.value()));
    }

    private static List<DocumentProperty> read(Release stored) {
        return SEARCHED.read(stored.entry().format(), stored.content()).properties();
    }

    /** Finds the lines that contain the text, and those that set a property of that name. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Hit> lines(Release release, SearchQuery query, List<DocumentProperty> properties) {
        Predicate<String> named = query.endsName();
        Set<Integer> setting = properties.stream().filter(one -> named.test(one.path())).map(DocumentProperty::line)
                .collect(Collectors.toSet());
        if (setting.isEmpty() && !query.inText(release.content())) {
            return List.of();
        }
        List<Hit> hits = new ArrayList<>();
        int number = 0;
        for (String line : release.content().lines().toList()) {
            number++;
            if (setting.contains(number) || query.inText(line)) {
                hits.add(new Hit(release.item(), release.entry().version(), number, cut(line), null, null));
            }
        }
        return hits;
    }

    private static List<Hit> properties(Release release, List<DocumentProperty> all,
            Predicate<DocumentProperty> wanted) {
        List<Hit> hits = new ArrayList<>();
        LineIndex lines = new LineIndex(release.content());
        // A document may have all its properties on one long line.
        Map<Integer, String> shown = new HashMap<>();
        for (DocumentProperty property : all) {
            if (wanted.test(property)) {
                hits.add(new Hit(release.item(), release.entry().version(), property.line(),
                        shown.computeIfAbsent(property.line(), line -> cut(lines.text(line))), property.path(),
                        cut(property.value())));
            }
        }
        return hits;
    }

    private static String cut(String text) {
        return text.length() <= MAX_LINE_CHARACTERS ? text : text.substring(0, MAX_LINE_CHARACTERS - 1) + "…";
    }

    /** A property path prefix in which {@code *} matches one segment: {@code spring.*.url}, {@code servers[*].name}. */
    record PathPattern(Pattern pattern) {

        static PathPattern of(String path) {
            String regex = SearchQuery.relaxed(path).replace(".", "\\.").replace("*", "[^.]*+");
            return new PathPattern(Pattern.compile(regex + "(?:\\..*)?"));
        }

        /** Returns whether a path matches the pattern or is below a match. */
        boolean matches(String path) {
            return pattern.matcher(SearchQuery.relaxed(path)).matches();
        }
    }

    /**
     * The progress of a scan.
     *
     * @param items how many documents it has read
     * @param next where to go on, null if none is left
     */
    public record Scan(int items, @Nullable Position next) {}

    /**
     * A page of search hits at one revision.
     *
     * @param revision the store revision that this shows
     * @param hits in the order of namespaces, items and lines
     * @param next where to go on, null if everything was searched; there may be more even if nothing was found yet
     */
    public record SearchPage(long revision, List<Hit> hits, @Nullable Position next) {
        public SearchPage {
            hits = List.copyOf(hits);
        }

        /**
         * A matching line or property.
         *
         * @param item the item
         * @param version its current version
         * @param line the line, from 1
         * @param text the line, cut to {@value ConfigSearch#MAX_LINE_CHARACTERS} characters
         * @param path path of the property, null if none was searched for
         * @param value its value, cut likewise, null if none was searched for
         */
        public record Hit(ItemKey item, long version, int line, String text, @Nullable String path,
                @Nullable String value) {}

        /**
         * The cursor for a following page.
         *
         * @param revision the revision of the pages before
         * @param item the item to go on with
         * @param skip how many of its hits were already returned
         */
        public record Position(long revision, ItemKey item, int skip) {}
    }
}
