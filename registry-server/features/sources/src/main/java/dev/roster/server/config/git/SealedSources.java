package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SealedRecords;
import dev.roster.server.migration.Migrations;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Optional;

/** Exposes the credentials of Git sources to key rotation. */
public final class SealedSources implements SealedRecords {
    @Override
    public KeyRange range(NamespaceName namespace) {
        return KeyRange.of(GitMark.of(namespace));
    }

    @Override
    public Optional<SealedRecords.Sealed> read(ReadView view, KeyValue stored) {
        GitSource source = GitSource.read(Migrations.current(view, stored));
        return Optional
                .of(new SealedRecords.Sealed(GitCredentials.place(GitMark.namespace(stored.key())), DocumentFormat.TEXT,
                        source.sealed(), sealed -> source.withSealed(sealed).toValue()));
    }
}
