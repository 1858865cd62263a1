package dev.roster.console.layout;

import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/** The frame of a page, in every model as {@code shell}. Lives as long as the request. */
public final class Shell {
    private static final int MAX_IN_SWITCHER = 30;

    private final @Nullable ConsoleUser user;
    private final Supplier<Rights> rights;
    private final String namespace;
    private final Area area;
    private final String path;
    private final Theme theme;
    private final Locale language;
    private final @Nullable String here;
    private final String apiUrl;
    private final Supplier<List<String>> namespaces;
    private final Supplier<Optional<OverviewCounts>> counts;

    Shell(@Nullable ConsoleUser user, Supplier<Rights> rights, String namespace, Area area, String path,
            Theme theme, Locale language, @Nullable String here, String apiUrl, Supplier<List<String>> namespaces,
            Supplier<Optional<OverviewCounts>> counts) {
        this.user = user;
        this.rights = rights;
        this.namespace = namespace;
        this.area = area;
        this.path = path;
        this.theme = theme;
        this.language = language;
        this.here = here;
        this.apiUrl = apiUrl;
        this.namespaces = namespaces;
        this.counts = counts;
    }

    /** An entry of the navigation, to which pages belong; its message is {@code nav.<key>}, its icon has the key's name. */
    enum Area {
        /** What needs somebody. */
        OVERVIEW("o", true),
        /** Who runs. */
        SERVICES("s", true, "maintenance", "dependencies", "registration"),
        /** How they run. */
        CONFIGS("c", true, "editor", "effective", "compare", "imports", "exports", "copies", "git"),
        /** Feature flags. */
        FLAGS("v", true),
        /** What is not live for everybody yet. */
        CHANGES("h", true, "releases", "emergencies", "replace"),
        /** What programs agree upon. */
        COORDINATION("l", true), KEYS("k", true),
        /** Review, history and secret keys. */
        RULES("w", true),
        /** Who may do what. */
        ACCESS("r", true), APPLICATIONS("p", true),
        /** Roster as a whole. */
        DASHBOARD("b", false), NAMESPACES("n", false), CLUSTER("m", false), PROTOCOLS("f", false), AGENTS("i",
                false), DATACENTERS("d", false), AUDIT("a", false),
        /** Those who call it. */
        TOKENS("t", false), USERS("u", false), GROUPS("e", false), API("x", false),
        /** Without an entry. */
        SEARCH("", false), ACCOUNT("", false), NONE("", false);

        /** Those where the next part of an address is a name. */
        private static final Set<Area> OF_NAMED_THINGS = Set.of(SERVICES, CONFIGS, CHANGES, APPLICATIONS, USERS,
                GROUPS);

        private final String letter;
        private final boolean inNamespace;
        @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
        private final List<String> others;

        /**
         * @param letter leads there after {@code g}
         * @param inNamespace whether each namespace has one, below its own address
         * @param others pages that belong to it, though their address does not begin with its key
         */
        Area(String letter, boolean inNamespace, String... others) {
            this.others = List.of(others);
            this.letter = letter;
            this.inNamespace = inNamespace;
        }

        /** Returns the area that the page with this path belongs to. */
        static Area of(String path) {
            String[] parts = path.split("/", 6);
            if (parts.length < 3 || parts[2].isEmpty()) {
                return DASHBOARD;
            }
            boolean inNamespace = parts[2].equals("ns");
            int at = inNamespace ? 4 : 2;
            String page = parts.length > at && !parts[at].isEmpty() ? parts[at] : OVERVIEW.key();
            return Stream.of(values()).filter(area -> area.inNamespace == inNamespace)
                    .filter(area -> area.key().equals(page) || area.others.contains(page)).findFirst().orElse(NONE);
        }

        /** Returns the address of the area with this key in a namespace, of the namespace itself if it has no such area. */
        static String pathIn(String namespace, String key) {
            return Stream.of(values()).filter(area -> area.inNamespace && area.key().equals(key)).findFirst()
                    .orElse(OVERVIEW).path(namespace);
        }

        private String path(String namespace) {
            return switch (this) {
                case DASHBOARD -> "/console";
                case OVERVIEW -> "/console/ns/" + namespace;
                default -> (inNamespace ? "/console/ns/" + namespace + "/" : "/console/") + key();
            };
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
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

    /** The navigation: what the present namespace has, or what is the same for all of them. */
    public List<Entry> entries(boolean ofNamespace) {
        return user == null
                ? List.of()
                : Stream.of(Area.values()).filter(entry -> entry.inNamespace == ofNamespace && offers(entry))
                        .map(entry -> new Entry(entry.key(), entry.letter, entry.path(namespace), entry == area))
                        .toList();
    }

    /** How much needs attention or is under way, by the key of an entry. Asks the server. */
    public Map<String, Integer> numbers() {
        return counts.get().map(known -> Map.of(Area.SERVICES.key(), known.servicesInNeed(), Area.CONFIGS.key(),
                known.failedItems(), Area.CHANGES.key(), known.underWay() + known.failedChangeSets(),
                Area.COORDINATION.key(), known.longHeldLocks())).orElse(Map.of());
    }

    private boolean offers(Area entry) {
        return switch (entry) {
            case DASHBOARD, OVERVIEW, NAMESPACES, TOKENS, API -> true;
            case SERVICES -> sees(Kind.SERVICES);
            case CONFIGS, FLAGS, CHANGES -> sees(Kind.ITEMS);
            case COORDINATION -> sees(Kind.KEYS);
            case KEYS -> sees(Kind.KV);
            case RULES -> mayHere(Role.READER);
            case CLUSTER, PROTOCOLS, AGENTS, DATACENTERS -> may(Role.READER);
            case ACCESS, APPLICATIONS -> mayHere(Role.ADMIN);
            case AUDIT, USERS, GROUPS -> may(Role.ADMIN);
            case SEARCH, ACCOUNT, NONE -> false;
        };
    }

    /** The way to this page: its namespace, the area, and the thing that it is about. */
    public List<Crumb> crumbs() {
        List<Crumb> crumbs = new ArrayList<>();
        if (area.inNamespace) {
            crumbs.add(new Crumb(null, namespace, area == Area.OVERVIEW ? null : Area.OVERVIEW.path(namespace)));
        }
        if (area == Area.NONE) {
            return crumbs;
        }
        String top = area.path(namespace);
        boolean deeper = path.startsWith(top + "/") && Area.OF_NAMED_THINGS.contains(area);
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

    /** Whether somebody is signed in who has a role in all namespaces. */
    public boolean may(Role needed) {
        return user != null && rights().mayEverywhere(needed);
    }

    /** Whether somebody is signed in who has a role in the present namespace as a whole. */
    public boolean mayHere(Role needed) {
        return user != null && rights().may(needed, namespace);
    }

    /** Whether anything of a kind in the present namespace is to be seen. */
    public boolean sees(Kind kind) {
        return user != null && rights().maySome(Role.READER, namespace, kind);
    }

    /** Whether an item of configuration in the present namespace may be changed; any, if there is no name. */
    public boolean edits(@Nullable String item) {
        return user != null && (item == null
                ? rights().maySome(Role.EDITOR, namespace, Kind.ITEMS)
                : rights().may(Role.EDITOR, namespace, Kind.ITEMS, item));
    }

    /** The namespace of the page, or the last one that was looked at. */
    public String namespace() {
        return namespace;
    }

    /** All namespaces and the present one, in order. Asks the server when a template needs it. */
    public List<String> namespaces() {
        return namespaces.get();
    }

    /** The namespaces that the switcher offers: the first few of {@code all}, and always the present one. */
    public List<String> shortlist(List<String> all) {
        return IntStream.range(0, all.size()).filter(at -> at < MAX_IN_SWITCHER || all.get(at).equals(namespace))
                .mapToObj(all::get).toList();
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
