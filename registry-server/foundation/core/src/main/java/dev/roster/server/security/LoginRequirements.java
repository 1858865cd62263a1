package dev.roster.server.security;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueWriter;
import java.util.List;

/** The protocols on whose ports an admin has suspended the anonymous role. Thread-safe. */
public final class LoginRequirements {
    private static final String PREFIX = "security/login-required/";
    private static final int VERSION = 1;

    private final Store store;

    public LoginRequirements(Store store) {
        this.store = store;
    }

    /** Reads the local replica, and never blocks. */
    public boolean isRequired(String protocol) {
        return store.view().find(Key.of(PREFIX + protocol)).isPresent();
    }

    /** Suspends or restores the anonymous role, for an admin of the whole server. Blocks on the store. */
    public void setRequired(Caller caller, String protocol, boolean required) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        Key key = Key.of(PREFIX + protocol);
        Operation change = required ? new PutKey(key, new ValueWriter(VERSION).toValue()) : new DeleteKeys(key);
        Outcome.await(store.commit(new Txn(List.of(), List.of(change), List.of())));
    }
}
