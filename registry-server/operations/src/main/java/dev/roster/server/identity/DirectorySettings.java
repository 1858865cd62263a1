package dev.roster.server.identity;

import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an LDAP directory.
 *
 * @param name what Roster calls it
 * @param urls its servers, tried in order
 * @param base the base DN
 * @param domain of Active Directory, null for other directories
 * @param reader the account for searches, null for anonymous ones
 * @param people the search for a user
 * @param groups the search for a user's groups
 * @param nameAttribute the attribute with the user's name
 * @param names maps its groups to Roster groups
 * @param lifetime how long a successful login is valid
 * @param tls the trust settings, null for the JDK's
 */
public record DirectorySettings(String name, List<String> urls, String base, @Nullable String domain,
        @Nullable Reader reader, Search people, Search groups, String nameAttribute, GroupNames names,
        Duration lifetime, @Nullable SSLSocketFactory tls) {

    public DirectorySettings {
        urls = List.copyOf(urls);
    }

    /**
     * The bind account for searches.
     *
     * @param dn its name
     * @param password its password
     */
    public record Reader(String dn, String password) {
        @Override
        public String toString() {
            return dn;
        }
    }

    /**
     * A search base and filter.
     *
     * @param base relative to the base DN; empty for the base DN itself
     * @param filter with {@code {0}} for the name that was given, or the entry of the person
     */
    public record Search(String base, String filter) {}
}
