package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemName;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A file of the applied commit.
 *
 * @param item which holds its text
 * @param blob Git's id of its content: encrypted secrets cannot be compared, and files that have not changed need not
 *     be read. The ids of the files that are joined to it follow
 */
record TrackedFile(ItemName item, String blob) {
    private static final int VERSION = 1;

    /** Returns the files of a namespace by path. */
    static Map<String, TrackedFile> all(ReadView view, NamespaceName namespace) {
        Map<String, TrackedFile> files = new LinkedHashMap<>();
        view.read(GitKeys.files(namespace), Integer.MAX_VALUE).keys()
                .forEach(stored -> files.put(GitKeys.path(stored.key()), read(stored.value())));
        return files;
    }

    /** Returns the operation that notes where the file of a deleted item was. */
    static Operation rememberPath(NamespaceName namespace, ItemName item, String path) {
        return new PutKey(GitKeys.formerFile(namespace, item.value()), pathValue(path));
    }

    static Optional<String> formerPath(ReadView view, NamespaceName namespace, ItemName item) {
        return view.find(GitKeys.formerFile(namespace, item.value())).map(stored -> readPath(stored.value()));
    }

    static Value pathValue(String path) {
        return new ValueWriter(VERSION).text(path).toValue();
    }

    static String readPath(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        String path = reader.text("path");
        reader.end();
        return path;
    }

    Value toValue() {
        return new ValueWriter(VERSION).text(item.value()).text(blob).toValue();
    }

    static TrackedFile read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        TrackedFile file = new TrackedFile(new ItemName(reader.text("item")), reader.text("blob"));
        reader.end();
        return file;
    }
}
