package dev.roster.console.layout;

import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.security.Permission;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriUtils;

/** The frame of a page, in every model as {@code shell}. Lives as long as the request. */
public final class Shell {
    private static final int MAX_IN_SWITCHER = 30;
    private static final int MAX_ENVIRONMENTS = 6;

    /** What another namespace can have too, as opposed to a version, a change set or an instance. */
    private static final Pattern KEPT = Pattern
            .compile("/console/ns/[^/]+(/(?:configs/[\\w.-]+(?:/history|/table)?|dependencies|maintenance"
                    + "|effective|compare|imports|git|emergencies|access/who|access/quota))(?:/.*)?");

    private final @Nullable ConsoleUser user;
    private final Supplier<Rights> rights;
    private final String namespace;
    private final Area area;
    private final @Nullable ApplicationTab tab;
    private final MultiValueMap<String, String> query;
    private final String path;
    private final Theme theme;
    private final Locale language;
    private final @Nullable String here;
    private final String apiUrl;
    private final Environments environments;
    private Supplier<Optional<OverviewCounts>> counts;

    Shell(@Nullable ConsoleUser user, Supplier<Rights> rights, String namespace, String path,
            MultiValueMap<String, String> query,
            Theme theme, Locale language, @Nullable String here, String apiUrl, Environments environments,
            Supplier<Optional<OverviewCounts>> counts) {
        this.user = user;
        this.rights = rights;
        this.namespace = namespace;
        this.area = Area.of(path);
        this.query = query;
        this.tab = user == null ? null : ApplicationTab.of(path, query::getFirst).orElse(null);
        this.path = path;
        this.theme = theme;
        this.language = language;
        this.here = here;
        this.apiUrl = apiUrl;
        this.environments = environments;
        this.counts = counts;
    }

    /**
     * A link of the navigation.
     *
     * @param key of its text and icon
     * @param letter leads there after {@code g}
     * @param current whether this page belongs to it
     */
    public record Entry(String key, String letter, String path, boolean current) {}

    /**
     * A step of the way to this page.
     *
     * @param key of its text, null if it has a name
     * @param path null for the last one
     */
    public record Crumb(@Nullable String key, @Nullable String name, @Nullable String path) {}

    private Stream<Area> offered() {
        return Stream.of(Area.values()).filter(one -> user != null && one.isOffered(rights(), namespace));
    }

    private Entry link(Area to) {
        return new Entry(to.key(), to.letter, to.path(namespace), to == area);
    }

    /** The navigation. An entry leads to the first of its areas that the user may see. */
    public List<Entry> entries() {
        String current = (tab == null ? area : Area.DASHBOARD).entry();
        Map<String, Entry> entries = new LinkedHashMap<>();
        offered().forEach(one -> entries.putIfAbsent(one.entry(),
                new Entry(one.entry(), one.letter, one.path(namespace), one.entry().equals(current))));
        return List.copyOf(entries.values());
    }

    /** All areas that the user may see. */
    public List<Entry> areas() {
        return offered().map(this::link).toList();
    }

    /** The areas that share this page's entry of the navigation; the administration has a page for its many. */
    public List<Entry> siblings() {
        return tab != null || area.entry().equals(Area.ADMINISTRATION.key())
                ? List.of()
                : offered().filter(one -> one.entry().equals(area.entry())).map(this::link).toList();
    }

    /** The application that the page is about, or null. */
    public @Nullable String application() {
        return tab == null ? null : tab.application();
    }

    /** The tabs of that application which the user may see. */
    public List<Entry> tabs() {
        ApplicationTab open = tab;
        return open == null
                ? List.of()
                : Stream.of(ApplicationTab.Tab.values()).filter(one -> open.isOffered(one, rights(), namespace))
                        .map(one -> new Entry(one.name().toLowerCase(Locale.ROOT), "", open.path(namespace, one),
                                one == open.tab()))
                        .toList();
    }

    /** The namespaces that are other stages of this one, with it, in their order. */
    public List<String> stages() {
        return environments.family(namespace).stream().limit(MAX_ENVIRONMENTS).toList();
    }

    /** The address of this page in another namespace, or of the nearest one that can exist there. */
    public String in(String other) {
        if (tab != null) {
            return tab.path(other, tab.tab());
        }
        String item = query.getFirst("item");
        Matcher kept = KEPT.matcher(area == Area.CONFIGS && item != null ? area.path(namespace) + '/' + item : path);
        if (kept.matches()) {
            return Area.OVERVIEW.path(other) + kept.group(1);
        }
        return Area.pathIn(other, area.key());
    }

    /** Whether the page shows or changes something in a production environment. */
    public boolean production() {
        return path.startsWith("/console/ns/") && environments.isProduction(namespace);
    }

    /** Takes the counts of the namespace from a page that has them anyway, which saves a call. */
    public void use(OverviewCounts known) {
        counts = () -> Optional.of(known);
    }

    /** How much needs attention or is under way, by the key of an entry. Asks the server. */
    public Map<String, Integer> numbers() {
        return counts.get()
                .map(known -> Map.of(Area.DASHBOARD.key(),
                        known.servicesInNeed() + known.failingServices() + known.regressions() + known.rollbacks()
                                - known.explained(),
                        Area.CONFIGS.key(), known.failedItems(), Area.CHANGES.key(),
                        known.underWay() + known.failedChangeSets(),
                        Area.COORDINATION.entry(), known.longHeldLocks()))
                .orElse(Map.of());
    }

    /** The way to this page: its namespace, the area, and the thing that it is about. */
    public List<Crumb> crumbs() {
        List<Crumb> crumbs = new ArrayList<>();
        if (area.inNamespace || tab != null) {
            crumbs.add(new Crumb(null, namespace, area == Area.OVERVIEW ? null : Area.OVERVIEW.path(namespace)));
        }
        if (tab != null) {
            crumbs.add(new Crumb("nav.dashboard", null, Area.DASHBOARD.path(namespace)));
            crumbs.add(new Crumb(null, tab.application(),
                    tab.tab() == ApplicationTab.Tab.OVERVIEW
                            ? null
                            : tab.path(namespace, ApplicationTab.Tab.OVERVIEW)));
        }
        if (area == Area.NONE || tab != null) {
            return crumbs;
        }
        if (area.isAdministration()) {
            crumbs.add(new Crumb("nav.administration", null, Area.ADMINISTRATION.path(namespace)));
        }
        String top = area.path(namespace);
        boolean deeper = path.startsWith(top + "/") && area.hasNamedThings();
        crumbs.add(new Crumb("nav." + area.key(), null, path.equals(top) ? null : top));
        if (deeper) {
            String rest = path.substring(top.length() + 1);
            int end = rest.indexOf('/');
            String thing = end < 0 ? rest : rest.substring(0, end);
            crumbs.add(new Crumb(null, UriUtils.decode(thing, StandardCharsets.UTF_8),
                    end < 0 ? null : top + "/" + thing));
        }
        return crumbs;
    }

    /** The signed-in user, null on the sign-in page. */
    public @Nullable ConsoleUser user() {
        return user;
    }

    /** What the signed-in user may do where. Asks the server when a template needs it. */
    public Rights rights() {
        return rights.get();
    }

    /** Whether the user has a permission in all namespaces. */
    public boolean may(Permission needed) {
        return rights().mayEverywhere(needed);
    }

    /** Whether the user has a permission on everything in the present namespace. */
    public boolean mayHere(Permission needed) {
        return rights().may(needed, namespace);
    }

    /** Whether the user has a permission on anything in the present namespace. */
    public boolean sees(Permission needed) {
        return rights().maySome(needed, namespace);
    }

    /** Whether an item of configuration in the present namespace may be changed; any, if there is no name. */
    public boolean edits(@Nullable String item) {
        return item == null ? sees(Permission.EDIT_ITEMS) : rights().may(Permission.EDIT_ITEMS, namespace, item);
    }

    /** The namespace of the page, or the last one that was looked at. */
    public String namespace() {
        return namespace;
    }

    public Environments environments() {
        return environments;
    }

    /** The names of all namespaces, in order. */
    public List<String> namespaces() {
        return environments.names();
    }

    /** The namespaces that the switcher offers: the first few, of which previews give way, and always the present one. */
    public List<String> shortlist() {
        return environments.inOrder(Stream.concat(Stream.of(namespace).filter(rights()::enter),
                namespaces().stream().sorted(Comparator.comparing(environments::expires)).limit(MAX_IN_SWITCHER))
                .distinct().toList());
    }

    /** Key of the area that the page belongs to. */
    public String section() {
        return area.key();
    }

    /** {@code auto}, {@code light} or {@code dark}. */
    public String theme() {
        return theme.key();
    }

    /** Language of the page, as a tag. */
    public String language() {
        return language.toLanguageTag();
    }

    /** Tags of all languages. */
    public List<String> languages() {
        return Languages.SUPPORTED.stream().map(Locale::toLanguageTag).toList();
    }

    /** Path and query of this page, null when it is the answer to a form and cannot be asked for again. */
    public @Nullable String here() {
        return here;
    }

    /** Address of the server as the user's own tools reach it, for examples. */
    public String apiUrl() {
        return apiUrl;
    }
}
