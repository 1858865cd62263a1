package dev.roster.server.identity;

import dev.roster.server.argument.StartRefusedException;
import java.net.URI;
import java.text.MessageFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.Nullable;
import org.springframework.ldap.support.LdapUtils;

/**
 * Where and how a directory is searched: its settings with defaults applied, and with full DNs.
 *
 * @param servers the URLs without a base DN
 * @param domain the DN of the Active Directory domain; empty for other directories
 * @param people the search for a user
 * @param groups the search for a user's groups
 * @param byMemberOf whether no setting limits or extends the groups, so that the user's {@code memberOf} has them
 */
record DirectoryLayout(List<String> servers, LdapName domain, Query people, Query groups, boolean byMemberOf) {
    private static final String PREFIX = "roster.security.ldap.";
    private static final String MEMBER = "(member={0})";
    private static final Pattern DIRECT = Pattern.compile("(?i)\\(member=\\{0}\\)");

    /** Active Directory's LDAP_MATCHING_RULE_IN_CHAIN, which follows memberships through all levels. */
    private static final String IN_CHAIN = "(member:1.2.840.113556.1.4.1941:={0})";

    /** The arguments are those of {@link LoginName#filterArguments}. */
    private static final String UPN_OR_ACCOUNT = "(&(objectClass=user)(|(userPrincipalName={0})(sAMAccountName={2})))";

    /**
     * A subtree search.
     *
     * @param setting the property that sets the base, for messages
     * @param base a full DN
     * @param filter a pattern of {@link MessageFormat}, as in Spring Security
     */
    record Query(String setting, LdapName base, String filter) {
        Query with(String otherFilter) {
            return new Query(setting, base, otherFilter);
        }
    }

    /** Throws {@link StartRefusedException} for settings that cannot work. */
    static DirectoryLayout of(DirectorySettings settings) {
        checkRules(settings.names().names().keySet());
        List<URI> urls = settings.urls().stream().map(URI::create).toList();
        LdapName domain = dn("domain", Arrays.stream(Objects.requireNonNullElse(settings.domain(), "").split("\\."))
                .filter(label -> !label.isBlank()).map(label -> "dc=" + label).collect(Collectors.joining(",")));
        LdapName base = base(settings, urls, domain);
        Query people = new Query(PREFIX + "people-base", peopleBase(settings, base), peopleFilter(settings));
        LdapName given = dn("groups-base", settings.groups().base());
        // In Active Directory, the base limits the users only: their groups are usually in another unit.
        boolean wholeDomain = settings.isActiveDirectory() && given.isEmpty();
        Query groups = new Query(PREFIX + "groups-base", wholeDomain ? root(base) : resolve(given, base),
                groupsFilter(settings));
        return new DirectoryLayout(urls.stream().map(url -> url.getScheme() + "://" + url.getRawAuthority()).toList(),
                domain, people, groups, wholeDomain && groups.filter().equals(MEMBER));
    }

    /** Returns the {@code dc} components at the end of a DN, or the DN itself if it has none. */
    static LdapName root(LdapName dn) {
        int size = 0;
        while (size < dn.size() && dn.getRdn(size).getType().equalsIgnoreCase("dc")) {
            size++;
        }
        return size == 0 ? dn : new LdapName(dn.getRdns().subList(0, size));
    }

    /** A DN in the URLs is the default base, and what a relative base is relative to. */
    private static LdapName base(DirectorySettings settings, List<URI> urls, LdapName domain) {
        Set<LdapName> inUrls = urls.stream().map(url -> dn("urls", url.getPath().replaceFirst("^/", "")))
                .collect(Collectors.toSet());
        if (inUrls.size() > 1) {
            throw new StartRefusedException(PREFIX + "urls has different base DNs: " + settings.urls() + ".",
                    "Remove the DNs from the URLs, and set " + PREFIX + "base.");
        }
        LdapName base = resolve(dn("base", settings.base()), inUrls.iterator().next());
        if (base.isEmpty() && domain.isEmpty() && (settings.base() == null || settings.isActiveDirectory())) {
            throw new StartRefusedException(PREFIX + "base is not set.",
                    "Set it to the entry under which people and groups are, such as dc=example,dc=org; or set " + PREFIX
                            + "domain for Active Directory.");
        }
        return base.isEmpty() ? domain : base;
    }

    private static LdapName resolve(LdapName given, LdapName base) {
        return given.startsWith(root(base)) ? given : LdapUtils.prepend(given, base);
    }

    /** Both the base and {@code people-base} limit the users. */
    private static LdapName peopleBase(DirectorySettings settings, LdapName base) {
        LdapName people = resolve(dn("people-base", settings.people().base()), base);
        if (base.startsWith(people)) {
            return base;
        }
        if (!people.startsWith(base)) {
            throw new StartRefusedException(PREFIX + "people-base is " + people + ", which is not below " + base + ".",
                    "Set it to an entry below the base, or change " + PREFIX + "base.");
        }
        return people;
    }

    private static String peopleFilter(DirectorySettings settings) {
        String filter = settings.people().filter();
        if (filter == null) {
            return settings.isActiveDirectory() ? UPN_OR_ACCOUNT : "(uid={0})";
        }
        // In Spring Security, this is the one filter in which an apostrophe does not quote.
        return pattern("people-filter", settings.isActiveDirectory() ? filter : filter.replace("'", "''"));
    }

    private static String groupsFilter(DirectorySettings settings) {
        String filter = pattern("groups-filter", Objects.requireNonNullElse(settings.groups().filter(), MEMBER));
        if (!settings.nestedGroups()) {
            return filter;
        }
        String nested = settings.isActiveDirectory() ? DIRECT.matcher(filter).replaceAll(IN_CHAIN) : filter;
        if (!nested.contains(settings.isActiveDirectory() ? IN_CHAIN : "{0}")) {
            throw new StartRefusedException(PREFIX + "nested-groups is set, but " + PREFIX + "groups-filter is "
                    + filter + ", which cannot find the groups of a group.",
                    "Use " + MEMBER + " in the filter, or remove nested-groups.");
        }
        return nested;
    }

    /** Returns a filter in parentheses, so that it can be combined with others. */
    private static String pattern(String property, String filter) {
        String problem = "finds the same entries for every user";
        try {
            if (!MessageFormat.format(filter, "a", "a").equals(MessageFormat.format(filter, "b", "b"))) {
                return filter.strip().startsWith("(") ? filter.strip() : "(" + filter + ")";
            }
        } catch (IllegalArgumentException e) {
            problem = "has an invalid placeholder";
        }
        throw new StartRefusedException("A filter in " + PREFIX + property + " " + problem + ": " + filter,
                "Use {0} or {1} for the user, as in (uid={0}), (sAMAccountName={1}), (member={0}) and"
                        + " (memberUid={1}).");
    }

    /** In a comma-separated list, a rule with a DN falls apart into valid rules such as {@code cn=platform}. */
    private static void checkRules(Set<String> theirs) {
        if (theirs.stream().anyMatch("cn"::equalsIgnoreCase)
                && theirs.stream().anyMatch(name -> name.matches("(?i)ou|dc|o"))) {
            throw new StartRefusedException(PREFIX + "groups has a DN that was split at its commas.",
                    "Write each rule as a list item of its own, such as " + PREFIX
                            + "groups[0]=cn=platform,ou=groups,dc=example,dc=org=platform.");
        }
    }

    private static LdapName dn(String property, @Nullable String text) {
        try {
            return new LdapName(text == null ? "" : text.strip());
        } catch (InvalidNameException | IllegalArgumentException e) {
            throw new StartRefusedException(PREFIX + property + " has '" + text + "', which is not a valid DN.",
                    "Write a DN such as ou=people or dc=example,dc=org.");
        }
    }
}
