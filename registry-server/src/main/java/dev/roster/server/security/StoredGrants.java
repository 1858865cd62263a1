package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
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
 * What a holder was granted in a namespace, as the store holds it. The keys of one holder follow one another, so that all that a caller
 * may do is one short read.
 *
 * @param holder who has it
 * @param namespace where
 * @param grants what
 * @param by who gave it
 * @param at when, by the clock of the member that took the request
 * @param revision of the last change
 */
record StoredGrants(Grantee holder, NamespaceName namespace, List<Grant> grants, String by, Instant at,
        long revision) {

    static final String PREFIX = "security/grant/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int VERSION = 1;

    /** Written with every change of grants, groups and applications: whoever knows rights knows by it whether they are still so. */
    private static final Key CHANGED = Key.of("security/granted");

    static Key key(Grantee holder, NamespaceName namespace) {
        return Key.of(PREFIX + holder + '/' + namespace);
    }

    static StoredGrants of(KeyValue entry) {
        String key = entry.key().utf8();
        int slash = key.lastIndexOf('/');
        ValueReader reader = new ValueReader(entry.value(), VERSION);
        StoredGrants stored = new StoredGrants(Grantee.parse(key.substring(PREFIX.length(), slash)),
                new NamespaceName(key.substring(slash + 1)), reader.texts("grants").stream().map(Grant::parse).toList(),
                reader.text("by"), reader.instant("at"), entry.modified().value());
        reader.end();
        return stored;
    }

    PutKey put() {
        return new PutKey(key(holder, namespace), new ValueWriter(VERSION)
                .texts(grants.stream().map(Grant::toString).toList()).text(by).instant(at).toValue()).withoutPrevious();
    }

    /** Returns what says that rights have changed. */
    static Operation change() {
        return new PutKey(CHANGED, Value.of("")).withoutPrevious();
    }

    /** Returns when rights were changed last, empty if nobody was ever granted anything. */
    static Optional<Revision> changed(ReadView view) {
        return view.find(CHANGED).map(KeyValue::modified);
    }

    /** Returns the range of what {@link #change} writes. */
    static KeyRange changes() {
        return KeyRange.of(CHANGED);
    }
}
