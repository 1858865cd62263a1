package dev.roster.server.identity;

import dev.roster.server.identity.DirectoryLayout.Query;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.PartialResultException;
import javax.naming.SizeLimitExceededException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;
import org.springframework.ldap.NameNotFoundException;
import org.springframework.ldap.support.LdapEncoder;
import org.springframework.ldap.support.LdapUtils;

/** An open connection to a directory. Failures are Spring LDAP's {@code NamingException}s. Used by one thread. */
final class DirectoryConnection implements AutoCloseable {
    private final DirContext context;

    /** A search result, with the attributes that were requested. Binary values are in hexadecimal. */
    record Entry(LdapName dn, Map<String, List<String>> attributes) {
        List<String> values(String attribute) {
            return attributes.getOrDefault(attribute, List.of());
        }

        /** Active Directory returns only the first 1,500 values of an attribute, under another name. */
        boolean isTruncated(String attribute) {
            return attributes.keySet().stream().anyMatch(name -> name.startsWith(attribute + ";range="));
        }

        Optional<String> first(String attribute) {
            return values(attribute).stream().findFirst();
        }
    }

    DirectoryConnection(DirContext context) {
        this.context = context;
    }

    /** What a search returned; not complete if it reached the directory's size limit. */
    record Found(List<Entry> entries, boolean complete) {}

    /** Returns all matching entries. The arguments are escaped. */
    List<Entry> findAll(Query query, Object[] arguments, String... attributes) {
        Found found = findUpToLimit(query, arguments, attributes);
        if (!found.complete()) {
            throw LdapUtils
                    .convertLdapException(new SizeLimitExceededException("too many entries match " + query.filter()));
        }
        return found.entries();
    }

    /** Returns the matching entries, up to the directory's size limit. The arguments are escaped. */
    Found findUpToLimit(Query query, Object[] arguments, String... attributes) {
        return search(query, arguments, 0, attributes);
    }

    /** Returns whether a query without placeholders finds anything. */
    boolean hasAny(Query query) {
        return !search(query, new Object[0], 1).entries().isEmpty();
    }

    @SuppressWarnings("BanJNDI") // The search returns attributes and no objects, so nothing is deserialized.
    private Found search(Query query, Object[] arguments, int limit, String... attributes) {
        SearchControls controls = new SearchControls();
        controls.setCountLimit(limit);
        controls.setSearchScope(SearchControls.SUBTREE_SCOPE);
        controls.setReturningAttributes(attributes);
        controls.setReturningObjFlag(false);
        String filter = MessageFormat.format(query.filter(),
                Stream.of(arguments).map(argument -> LdapEncoder.filterEncode(argument.toString())).toArray());
        List<Entry> entries = new ArrayList<>();
        try {
            NamingEnumeration<SearchResult> results = context.search(query.base(), filter, controls);
            try {
                while (results.hasMore()) {
                    entries.add(entry(results.next()));
                }
            } finally {
                results.close();
            }
        } catch (SizeLimitExceededException e) {
            return new Found(entries, false);
        } catch (PartialResultException e) {
            // Active Directory ends searches from the domain's root with referrals to its other partitions.
        } catch (javax.naming.NameNotFoundException e) {
            throw new NameNotFoundException("the entry " + query.base() + " does not exist or may not be read. Set "
                    + query.setting() + " relative to the base, or to a full DN");
        } catch (NamingException e) {
            throw LdapUtils.convertLdapException(e);
        }
        return new Found(entries, true);
    }

    private static Entry entry(SearchResult result) throws NamingException {
        Map<String, List<String>> attributes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Attribute attribute : Collections.list(result.getAttributes().getAll())) {
            attributes.put(attribute.getID(), Collections.list(attribute.getAll()).stream()
                    .map(value -> value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value.toString())
                    .toList());
        }
        return new Entry(new LdapName(result.getNameInNamespace()), attributes);
    }

    @Override
    public void close() {
        LdapUtils.closeContext(context);
    }
}
