package dev.roster.server.identity;

import dev.roster.server.identity.DirectoryConnection.Entry;
import dev.roster.server.security.ExternalIdentity.Origin;
import java.util.List;
import java.util.Optional;
import org.springframework.ldap.support.LdapEncoder;

/** The id that a directory gives an entry. It stays the same when the entry is renamed or moved, and is never reused. */
record EntryId(String attribute, String value) {

    static final String OBJECT_GUID = "objectGUID";

    /** Those of Active Directory, of 389 Directory Server, and of RFC 4530. */
    static final List<String> ATTRIBUTES = List.of(OBJECT_GUID, "nsUniqueId", "entryUUID");

    /** Returns an entry's id, empty if it has none that may be read. */
    static Optional<EntryId> of(Entry entry) {
        return ATTRIBUTES.stream().flatMap(name -> entry.first(name).map(value -> new EntryId(name, value)).stream())
                .findFirst();
    }

    static Optional<EntryId> of(Origin origin) {
        return ATTRIBUTES.stream().map(name -> new EntryId(name, origin.subject()))
                .filter(id -> id.issuer().equals(origin.issuer())).findFirst();
    }

    /** Independent of the servers' addresses, which can change. */
    String issuer() {
        return "ldap#" + attribute;
    }

    /** Returns the filter that finds the entry, without characters that are special in a query's pattern. */
    String filter() {
        return "(" + attribute + "=" + (attribute.equals(OBJECT_GUID)
                ? value.replaceAll("..", "\\\\$0")
                : LdapEncoder.filterEncode(value).replace("'", "\\27").replace("{", "\\7b")) + ")";
    }
}
