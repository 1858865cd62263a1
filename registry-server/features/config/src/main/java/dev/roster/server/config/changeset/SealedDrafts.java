package dev.roster.server.config.changeset;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.changeset.ChangeSet.DraftEntry;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.reference.SecretChange;
import dev.roster.server.config.secret.SealedRecords;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault.Sealed;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Optional;

/** Exposes the drafts of all change sets to key rotation. */
public final class SealedDrafts implements SealedRecords {
    @Override
    public KeyRange range(NamespaceName namespace) {
        return ChangeSetKeys.drafts(namespace);
    }

    @Override
    public Optional<Sealed> read(ReadView view, KeyValue stored) {
        ChangeSetKeys.DraftKey key = ChangeSetKeys.readDraft(stored.key());
        return view.find(ChangeSetKeys.set(key.set())).map(ChangeSetRecord::read).flatMap(set -> {
            SecretChange secret = set.about().secret();
            return secret != null
                    ? Optional.of(sealed(secret.name().place(), DocumentFormat.TEXT, stored))
                    : set.find(key.item()).map(DraftEntry::format).map(
                            format -> sealed(new SecretPlace(key.set().namespace(), key.item().value()), format,
                                    stored));
        });
    }

    private static Sealed sealed(SecretPlace place, DocumentFormat format, KeyValue stored) {
        return new Sealed(place, format,
                ChangeSetRecord.readText(stored), ChangeSetRecord::writeText);
    }
}
