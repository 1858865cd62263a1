package dev.roster.server.retirement;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.ApplicationAccess.Held;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What it takes to bring a retired application back. Its items keep their own history.
 *
 * @param account null if it had none
 * @param grants those of its account, and those of others on it
 * @param items the items that were to be deleted with it
 * @param definition the stored definition of its service; empty if it had none
 * @param whole false if only its account was deleted
 */
record RetiredRecord(ApplicationName name, Instant at, String by, Instant restorableUntil, boolean whole,
        @Nullable Account account, List<Held> grants, List<String> items, Value definition) {

    private static final String PREFIX = "retired-applications/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int FORMAT = 1;

    record Account(boolean pipeline, List<String> profiles) {}

    static Key key(ApplicationName name) {
        return Key.of(PREFIX + name.namespace() + '/' + name.name());
    }

    static Optional<RetiredRecord> find(ReadView view, ApplicationName name) {
        return view.find(key(name)).map(RetiredRecord::read);
    }

    /** Returns whether a namespace has a retired application of a name, which may be any text. */
    static boolean exists(ReadView view, NamespaceName namespace, String name) {
        return view.find(Key.of(PREFIX + namespace + '/' + name)).isPresent();
    }

    static Stream<RetiredRecord> all(ReadView view) {
        return view.read(ALL, Integer.MAX_VALUE).keys().stream().map(RetiredRecord::read);
    }

    /** Adds what an earlier step has removed, unless the application has had a new account since. */
    RetiredRecord after(@Nullable RetiredRecord earlier) {
        return earlier == null || account != null
                ? this
                : new RetiredRecord(name, at, by, restorableUntil, whole || earlier.whole, earlier.account,
                        Stream.concat(earlier.grants.stream(), grants.stream()).distinct().toList(),
                        Stream.concat(earlier.items.stream(), items.stream()).distinct().toList(),
                        definition.size() > 0 ? definition : earlier.definition);
    }

    PutKey put() {
        ValueWriter writer = new ValueWriter(FORMAT).instant(at).text(by).instant(restorableUntil).flag(whole)
                .flag(account != null);
        if (account != null) {
            writer.flag(account.pipeline).texts(account.profiles);
        }
        return new PutKey(key(name),
                writer.texts(grants.stream().map(Held::toString).toList()).texts(items).value(definition).toValue())
                .withoutPrevious();
    }

    static RetiredRecord read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        RetiredRecord record = new RetiredRecord(
                ApplicationName.parse(stored.key().utf8().substring(PREFIX.length()).replace('/', ':')),
                reader.instant("at"), reader.text("by"), reader.instant("restorableUntil"), reader.flag("whole"),
                reader.flag("account") ? new Account(reader.flag("pipeline"), reader.texts("profiles")) : null,
                reader.texts("grants").stream().map(Held::parse).toList(), reader.texts("items"),
                reader.value("definition"));
        reader.end();
        return record;
    }
}
