package dev.roster.console.layout;

import dev.roster.api.security.Permission;
import dev.roster.console.session.Rights;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A group of pages; its message is {@code nav.<key>}. */
enum Area {
    /** What runs. */
    DASHBOARD("b", false), OVERVIEW("o", true), SERVICES("s", true, "maintenance", "dependencies", "registration"),
    /** How it runs. */
    CONFIGS("c", true, "editor", "effective", "compare", "imports", "exports", "copies", "git",
            "plain-passwords", "secrets"), FLAGS("v", true),
    /** What is not live for all yet, and what has happened. */
    CHANGES("h", true, "releases", "rollouts", "emergencies", "replace"), ACTIVITY("y", true, "undo"),
    /** What programs store. */
    KEYS("k", true), COORDINATION("l", true),
    /** The administration of a namespace. */
    ADMINISTRATION("z", true), RULES("w", true), STORES("q", true), ACCESS("r", true), APPLICATIONS("p", true),
    /** The administration of users and tokens. */
    TOKENS("t", false), USERS("u", false, "accounts"), GROUPS("e", false), AUDIT("a", false),
    /** The administration of the server. */
    NAMESPACES("n", false), CLUSTER("m", false), PROTOCOLS("f", false), AGENTS("i", false), DATACENTERS("d",
            false), API("x", false),
    /** Without a link in the frame. */
    SEARCH("", false), ACCOUNT("", false), NONE("", false);

    /** Leads there after {@code g}. */
    final String letter;
    final boolean inNamespace;
    @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
    private final List<String> others;

    /** @param others pages that belong to it, though their address does not begin with its key */
    Area(String letter, boolean inNamespace, String... others) {
        this.others = List.of(others);
        this.letter = letter;
        this.inNamespace = inNamespace;
    }

    /** Returns the area that the page with this path belongs to. */
    static Area of(String path) {
        String[] parts = path.split("/", 6);
        if (parts.length < 3 || parts[2].isEmpty() || parts[2].equals("onboarding")) {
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

    String path(String namespace) {
        return switch (this) {
            case DASHBOARD -> "/console";
            case OVERVIEW -> "/console/ns/" + namespace;
            default -> (inNamespace ? "/console/ns/" + namespace + "/" : "/console/") + key();
        };
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the key of the navigation entry that leads to it. */
    String entry() {
        return switch (this) {
            case OVERVIEW, SERVICES -> DASHBOARD.key();
            case KEYS, COORDINATION -> "data";
            default -> isAdministration() ? ADMINISTRATION.key() : key();
        };
    }

    boolean isAdministration() {
        return EnumSet.range(RULES, API).contains(this);
    }

    /** Returns whether the next part of an address is a name. */
    boolean hasNamedThings() {
        return Set.of(SERVICES, CONFIGS, CHANGES, USERS, GROUPS).contains(this);
    }

    boolean isOffered(Rights rights, String namespace) {
        return switch (this) {
            case DASHBOARD, OVERVIEW, ADMINISTRATION, NAMESPACES, TOKENS, API -> true;
            case SERVICES -> rights.maySome(Permission.READ_SERVICES, namespace);
            case CONFIGS, FLAGS, CHANGES -> rights.maySome(Permission.READ_ITEMS, namespace);
            case ACTIVITY -> SERVICES.isOffered(rights, namespace) || CONFIGS.isOffered(rights, namespace);
            case COORDINATION -> rights.maySome(Permission.READ_COORDINATION, namespace);
            case KEYS -> rights.maySome(Permission.READ_KEYS, namespace);
            case RULES -> rights.may(Permission.READ_ALL, namespace);
            case CLUSTER, PROTOCOLS, AGENTS, DATACENTERS -> rights.mayEverywhere(Permission.READ_ALL);
            case STORES, ACCESS, APPLICATIONS -> rights.may(Permission.ADMINISTER, namespace);
            case AUDIT, USERS, GROUPS -> rights.mayEverywhere(Permission.ADMINISTER);
            case SEARCH, ACCOUNT, NONE -> false;
        };
    }
}
