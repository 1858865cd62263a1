package dev.roster.server.identity;

import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * How a directory is asked.
 *
 * @param name what Roster calls it
 * @param urls where its servers are; the next one is asked when one does not answer
 * @param base under which entry everything is
 * @param domain of Active Directory, null for other directories
 * @param reader who looks people up, null if anybody may
 * @param people where people are and by which filter one is found
 * @param groups where groups are and by which filter those of somebody are found
 * @param nameAttribute the attribute of people with their name
 * @param names which groups of Roster the groups are
 * @param lifetime how long an answer holds
 * @param tls whom this member trusts there, null for whom the JDK trusts
 */
public record DirectorySettings(String name, List<String> urls, String base, @Nullable String domain,
        @Nullable Reader reader, Search people, Search groups, String nameAttribute, GroupNames names,
        Duration lifetime, @Nullable SSLSocketFactory tls) {

    public DirectorySettings {
        urls = List.copyOf(urls);
    }

    /**
     * An entry that may search.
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
     * Where to look, and for what.
     *
     * @param base below the base of all, empty for that itself
     * @param filter with {@code {0}} for the name that was given, or the entry of the person
     */
    public record Search(String base, String filter) {}
}
