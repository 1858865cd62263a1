package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Optional;

/**
 * An application as the store holds it.
 *
 * @param application the application
 * @param created revision at which an application of this name was last created
 * @param modified revision of the last change
 */
record StoredApplication(Application application, Revision created, Revision modified) {

    private static final String PREFIX = "security/application/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int VERSION = 1;
    /** The same fields, for a pipeline's account. An earlier release would give it an application's rights. */
    private static final int PIPELINE = 2;

    static KeyRange all(NamespaceName namespace) {
        return KeyRange.prefix(PREFIX + namespace + ':');
    }

    static Key key(ApplicationName name) {
        return key(name.namespace(), name.name());
    }

    static Key key(NamespaceName namespace, String name) {
        return Key.of(PREFIX + namespace + ':' + name);
    }

    static Optional<StoredApplication> find(ReadView view, ApplicationName name) {
        return view.find(key(name)).map(StoredApplication::of);
    }

    static StoredApplication of(KeyValue entry) {
        ValueReader reader = new ValueReader(entry.value(), PIPELINE);
        Application application = new Application(
                ApplicationName.parse(entry.key().utf8().substring(PREFIX.length())), reader.texts("profiles"),
                reader.version() == PIPELINE,
                reader.text("createdBy"), reader.instant("createdAt"), entry.modified().value());
        reader.end();
        return new StoredApplication(application, entry.created(), entry.modified());
    }

    static PutKey put(Application application) {
        return new PutKey(key(application.name()),
                new ValueWriter(application.pipeline() ? PIPELINE : VERSION).texts(application.profiles())
                        .text(application.createdBy()).instant(application.createdAt()).toValue())
                .withoutPrevious();
    }
}
