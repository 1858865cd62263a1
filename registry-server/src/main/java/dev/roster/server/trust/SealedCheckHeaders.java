package dev.roster.server.trust;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SealedRecords;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Optional;

/** Encrypts the headers of health checks with the data key of their namespace, and includes them in its rotation. */
public record SealedCheckHeaders(Store store, SecretVault vault) implements CheckHeaders.Cipher, SealedRecords {

    @Override
    public String encrypt(NamespaceName namespace, byte[] data) {
        return vault.sealBytes(store.view(), place(namespace), data).content();
    }

    @Override
    public byte[] decrypt(NamespaceName namespace, String encrypted) {
        return vault.openBytes(place(namespace), encrypted);
    }

    @Override
    public KeyRange range(NamespaceName namespace) {
        return CheckHeaders.records(namespace);
    }

    @Override
    public Optional<Sealed> read(ReadView view, KeyValue stored) {
        List<String> checks = CheckHeaders.encryptedIn(stored);
        return checks.isEmpty()
                ? Optional.empty()
                : Optional.of(new Sealed(place(CheckHeaders.namespaceOf(stored)), DocumentFormat.TEXT,
                        String.join("\n", checks), text -> CheckHeaders.rewrite(stored, text.lines().toList())));
    }

    /** No item has such a name. */
    private static SecretPlace place(NamespaceName namespace) {
        return new SecretPlace(namespace, "(check headers)");
    }
}
