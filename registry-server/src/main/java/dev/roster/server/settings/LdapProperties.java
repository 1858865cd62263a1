package dev.roster.server.settings;

import dev.roster.server.argument.Secret;
import dev.roster.server.identity.GroupRule;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * People whom a directory knows by name and password.
 *
 * @param urls Its servers, such as {@code ldaps://ldap.example.org}; the next one is asked when one does not answer. Without, there is no
 *     directory.
 * @param name What the directory is called in Roster: its {@code eve} is {@code eve@ldap}.
 * @param domain Domain of Active Directory, such as {@code example.org}. People are found by {@code eve@example.org} then, their groups by
 *     {@code memberOf}, and nobody else has to search.
 * @param base Entry under which all others are, such as {@code dc=example,dc=org}; with a domain it follows from that.
 * @param readerDn Entry that may search for people and groups. Without, anybody has to be allowed to.
 * @param readerPassword Its password.
 * @param peopleBase Where people are, below the base.
 * @param peopleFilter Filter by which somebody is found, with {0} in the place of the name that they give. By default {@code uid} is
 *     compared, or {@code userPrincipalName} with a domain.
 * @param nameAttribute Attribute of people with their name, {@code uid}, or {@code sAMAccountName} with a domain.
 * @param groups Which groups of Roster those of the directory are, each as {@code THEIRS=OURS}; others do not count then. Without, they are
 *     those of the same name.
 * @param groupsBase Where groups are, below the base.
 * @param groupsFilter Filter by which the groups of somebody are found, with {0} in the place of their entry.
 * @param recheckAfter How long an answer of the directory holds: so long somebody who has left may go on.
 * @param sslBundle SSL bundle that says whom members trust there; by default whom the JDK trusts.
 */
@ConfigurationProperties("roster.security.ldap")
public record LdapProperties(@DefaultValue List<String> urls, @DefaultValue("ldap") String name,
        @Nullable String domain, @Nullable String base, @Nullable String readerDn,
        @Nullable Secret readerPassword, @Nullable String peopleBase, @Nullable String peopleFilter,
        @Nullable String nameAttribute, @Nullable String groupsBase,
        @DefaultValue("(member={0})") String groupsFilter, @DefaultValue List<GroupRule> groups,
        @DefaultValue("10m") Duration recheckAfter, @Nullable String sslBundle) {

    public LdapProperties {
        urls = List.copyOf(urls);
        groups = List.copyOf(groups);
    }
}
