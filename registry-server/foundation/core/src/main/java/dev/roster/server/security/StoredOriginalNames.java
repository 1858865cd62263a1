package dev.roster.server.security;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;

/** The {@link OriginalName} behind each derived name. It is only displayed: logins and rights do not depend on it. */
enum StoredOriginalNames {
    USERS("security/original/user/"), GROUPS("security/original/group/");

    private static final int VERSION = 1;

    private final String prefix;

    StoredOriginalNames(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the original name, or the stored one if it is not derived. */
    String read(ReadView view, UserName name) {
        return view.find(key(name)).map(entry -> new ValueReader(entry.value(), VERSION).text("name"))
                .orElse(name.value());
    }

    List<Operation> put(OriginalName name) {
        return UserName.isValid(name.value())
                ? List.of()
                : List.of(new PutKey(key(name.stored()), new ValueWriter(VERSION).text(name.value()).toValue()));
    }

    List<Operation> delete(ReadView view, UserName name) {
        return view.find(key(name)).isEmpty() ? List.of() : List.of(new DeleteKeys(key(name)));
    }

    private Key key(UserName name) {
        return Key.of(prefix + name);
    }
}
