package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Stores property metadata by namespace and application. Thread-safe; writes block on the store. */
public final class ApplicationMetadatas {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

    private final Store store;

    public ApplicationMetadatas(Store store) {
        this.store = store;
    }

    /**
     * Sets an application's property metadata.
     *
     * @param json a {@code spring-configuration-metadata.json}
     * @param append whether to merge it into the existing metadata, as for another library
     * @param refuse whether violations reject documents from now on
     * @throws InvalidArgumentException if it is not valid metadata
     */
    public MetadataSummary set(Caller caller, NamespaceName namespace, String application, String json, boolean append,
            boolean refuse) {
        caller.require(Role.EDITOR, AccessScope.of(Kind.ITEMS, namespace, application));
        Key key = key(namespace, application);
        var properties = ApplicationMetadata.parse(json);
        Descriptions descriptions = Descriptions.parse(json);
        return OptimisticChange.byThePresent(store, view -> {
            Optional<KeyValue> stored = view.find(key);
            ApplicationMetadata before = stored.map(found -> ApplicationMetadata.read(found.value()))
                    .orElse(new ApplicationMetadata(refuse, 0, Map.of()));
            ApplicationMetadata next = new ApplicationMetadata(refuse, Numbers.after(view, before.number()),
                    ApplicationMetadata.merge(append ? before.properties() : Map.of(), properties));
            Compare unchanged = Compare.unchanged(key, stored.orElse(null));
            PutKey put = new PutKey(key, next.write()).withoutPrevious();
            Descriptions earlier = stored.filter(_ -> append)
                    .map(upload -> descriptions(view, namespace, application, upload).map(Descriptions::read)
                            .orElse(Descriptions.MISSING))
                    .orElse(Descriptions.EMPTY);
            PutKey describe = new PutKey(CheckKeys.uploadDescriptions(namespace, application),
                    earlier.with(descriptions).write()).withoutPrevious();
            if (Outcome.await(store.commit(Txn.when(List.of(unchanged), put, describe))).succeeded()) {
                return Optional.of(summary(application, next));
            }
            return Optional.empty();
        }).orElseThrow(() -> new CheckMismatchException("metadata of " + application,
                get(caller, namespace, application).number()));
    }

    /** Returns a summary of an application's metadata from the local replica. */
    public MetadataSummary get(Caller caller, NamespaceName namespace, String application) {
        caller.require(Role.READER, AccessScope.of(Kind.ITEMS, namespace, application));
        return store.view().find(key(namespace, application))
                .map(found -> summary(application, ApplicationMetadata.read(found.value())))
                .orElse(new MetadataSummary(application, 0, 0, false));
    }

    /** Deletes an application's metadata, so that documents are no longer validated against it. */
    public void remove(Caller caller, NamespaceName namespace, String application) {
        caller.require(Role.EDITOR, AccessScope.of(Kind.ITEMS, namespace, application));
        Outcome.await(store.commit(Txn.of(new DeleteKeys(key(namespace, application)).withoutPrevious(),
                new DeleteKeys(CheckKeys.uploadDescriptions(namespace, application)).withoutPrevious())));
    }

    /** Returns the stored descriptions of an upload. Earlier releases replaced an upload without them. */
    static Optional<Value> descriptions(ReadView view, NamespaceName namespace, String application, KeyValue upload) {
        return view.find(CheckKeys.uploadDescriptions(namespace, application))
                .filter(found -> found.modified().equals(upload.modified())).map(KeyValue::value);
    }

    private static Key key(NamespaceName namespace, String application) {
        if (!NAME.matcher(application).matches()) {
            throw new InvalidArgumentException("application", application,
                    "1 to 128 letters, digits, dots, hyphens and underscores, beginning and ending with a letter or a digit");
        }
        return CheckKeys.metadata(namespace, application);
    }

    private static MetadataSummary summary(String application, ApplicationMetadata metadata) {
        return new MetadataSummary(application, metadata.number(), metadata.properties().size(), metadata.refuses());
    }

    /**
     * A summary of an application's property metadata.
     *
     * @param application its name
     * @param number incremented on each update, 0 if there is no metadata
     * @param properties how many properties
     * @param refuses whether violations reject documents
     */
    public record MetadataSummary(String application, long number, int properties, boolean refuses) {}
}
