package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.environment.Environment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A grantee's stored grants in a namespace. The keys of one grantee are adjacent, so all its grants take one short
 * read.
 *
 * @param holder the grantee
 * @param namespace the namespace
 * @param grants the grants
 * @param by who last changed them
 * @param at when, by the receiving member's clock
 * @param revision of the last change
 */
record StoredGrants(Grantee holder, NamespaceSelector namespace, List<Grant> grants, String by, Instant at,
        long revision) {

    static final String PREFIX = "security/grant/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int VERSION = 1;

    /** Written with every change of grants, groups and applications; its revision invalidates cached rights. */
    private static final Key CHANGED = Key.of("security/granted");

    static Key key(Grantee holder, NamespaceSelector namespace) {
        return Key.of(PREFIX + holder + '/' + namespace);
    }

    static StoredGrants of(KeyValue entry) {
        String key = entry.key().utf8();
        int slash = key.lastIndexOf('/');
        ValueReader reader = new ValueReader(entry.value(), VERSION);
        StoredGrants stored = new StoredGrants(Grantee.parse(key.substring(PREFIX.length(), slash)),
                NamespaceSelector.parse(key.substring(slash + 1)),
                reader.texts("grants").stream().map(Grant::parse).toList(),
                reader.text("by"), reader.instant("at"), entry.modified().value());
        reader.end();
        return stored;
    }

    /** Returns all grants of a grantee, also beyond {@link Grants#MAX_NAMESPACES}, which earlier releases accepted. */
    static List<StoredGrants> of(ReadView view, Grantee holder) {
        return view.read(holder.grants(), Integer.MAX_VALUE).keys().stream().map(StoredGrants::of).toList();
    }

    /** Returns whether the grants of a key apply in a namespace now, or were given on exactly this pattern. */
    static boolean applies(ReadView view, KeyValue entry, NamespaceSelector where) {
        String key = entry.key().utf8();
        NamespaceSelector given = NamespaceSelector.parse(key.substring(key.lastIndexOf('/') + 1));
        return given.equals(where) || (where instanceof NamespaceName namespace && given.covers(namespace)
                && !Environment.isProduction(view, namespace));
    }

    PutKey put() {
        return new PutKey(key(holder, namespace), new ValueWriter(VERSION)
                .texts(grants.stream().map(Grant::toString).toList()).text(by).instant(at).toValue()).withoutPrevious();
    }

    /** Returns the operation that signals a change of rights. */
    static Operation change() {
        return new PutKey(CHANGED, Value.of("")).withoutPrevious();
    }

    /** Returns the revision of the last change of rights, empty if there never was one. */
    static Optional<Revision> changed(ReadView view) {
        return view.find(CHANGED).map(KeyValue::modified);
    }

    /** Returns the range of what {@link #change} writes. */
    static KeyRange changes() {
        return KeyRange.of(CHANGED);
    }
}
