package dev.roster.server.config.secret;

import dev.roster.server.store.Store;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether this member has the master keys that stored secrets need, before an application asks. Thread-safe. */
public final class MasterKeyCheck {
    private static final Logger log = LoggerFactory.getLogger(MasterKeyCheck.class);

    private final Store store;
    private final DataKeys keys;
    private List<String> reported = List.of();

    public MasterKeyCheck(Store store, SecretVault vault) {
        this.store = store;
        this.keys = vault.keys();
    }

    /** Returns whether it has them all, and logs the problems if they have changed. */
    public synchronized boolean passes() {
        List<String> problems = problems();
        if (!problems.equals(reported)) {
            if (problems.isEmpty()) {
                log.info("This member can decrypt secrets again");
            }
            problems.forEach(problem -> log.error(
                    "This member cannot decrypt secrets: {}. Add that key to its master keys; see docs/operating/encryption-keys.md",
                    problem));
            reported = problems;
        }
        return problems.isEmpty();
    }

    /** Tries one data key of each master key. They are cached, so a key management service is not asked again. */
    List<String> problems() {
        Set<String> tried = new HashSet<>();
        return keys.all(store.view()).stream().filter(key -> tried.add(key.wrapped().masterKey()))
                .flatMap(key -> problem(key).stream()).toList();
    }

    private Optional<String> problem(DataKey key) {
        try {
            var _ = keys.bytes(key.namespace(), key.id());
            return Optional.empty();
        } catch (MasterKeyUnavailableException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
