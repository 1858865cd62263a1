package dev.roster.server.config.reference;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.SealedRecords;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Optional;

/** Exposes the credentials of secret stores to key rotation. */
public final class SealedBindings implements SealedRecords {

    @Override
    public KeyRange range(NamespaceName namespace) {
        return ReferenceReader.storeKeys(namespace);
    }

    @Override
    public Optional<SealedRecords.Sealed> read(ReadView view, KeyValue stored) {
        StoreBinding binding = StoreBinding.read(stored);
        return Optional.of(new SealedRecords.Sealed(binding.place(), DocumentFormat.TEXT, binding.sealed(),
                sealed -> binding.withSealed(sealed).toValue()));
    }
}
