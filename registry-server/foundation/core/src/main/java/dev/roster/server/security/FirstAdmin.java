package dev.roster.server.security;

import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Creates the user {@code admin} in a store without users. The password is always written to a file before the store,
 * and the file is its only source: an interrupted member proposes the same password again, whatever became of its
 * earlier proposal. So an admin whose password cannot be read never exists.
 *
 * <p>If several members start at once, each has its own password file. The store takes the first proposal, and the
 * other members delete their files.
 */
public final class FirstAdmin {

    /** Name of the first user. */
    public static final UserName NAME = new UserName("admin");

    private static final Compare NO_USERS = new Compare(KeyRange.prefix(StoredUser.PREFIX), Compare.Field.VERSION,
            Compare.Relation.EQUAL, 0, null);

    private final Store store;
    private final PasswordHasher hasher;
    private final PasswordFile file;
    private final InstantSource clock;

    public FirstAdmin(Store store, PasswordHasher hasher, PasswordFile file, InstantSource clock) {
        this.store = store;
        this.hasher = hasher;
        this.file = file;
        this.clock = clock;
    }

    /**
     * Creates the first admin unless users exist. Safe to retry after any failure.
     *
     * @return the file with the first admin's password, if it is on this member and still right
     * @throws dev.roster.server.store.StoreException if the store is unavailable
     * @throws IOException if the file cannot be read or written; then nothing was proposed
     */
    public Optional<Path> ensure() throws IOException {
        if (hasUsers(Outcome.await(store.linearizableView()))) {
            return present();
        }
        PasswordFile.Found found = file.readOrCreate();
        PasswordHash hash = found.random() ? hasher.hashRandom(found.password()) : hasher.hash(found.password());
        User admin = new User(NAME, Role.ADMIN, clock.instant());
        Txn txn = Txn.when(List.of(NO_USERS), StoredUser.put(admin, hash));
        if (!Outcome.await(store.commit(txn)).succeeded()) {
            return present();
        }
        return Optional.of(file.path());
    }

    private Optional<Path> present() throws IOException {
        Optional<String> password = file.read();
        if (password.isEmpty()) {
            return Optional.empty();
        }
        Optional<StoredUser> admin = StoredUser.find(Outcome.await(store.linearizableView()), NAME);
        if (admin.isPresent() && hasher.isHashOf(password.get(), admin.get().password())) {
            return Optional.of(file.path());
        }
        file.discard();
        return Optional.empty();
    }

    private static boolean hasUsers(ReadView view) {
        return view.count(KeyRange.prefix(StoredUser.PREFIX)) > 0;
    }
}
