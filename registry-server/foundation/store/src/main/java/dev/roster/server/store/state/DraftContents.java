package dev.roster.server.store.state;

import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StateDraft;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.util.List;

/** A draft on the contents that a replica uses, so that features read it as they read the store. */
final class DraftContents implements StateDraft {
    private final Contents contents;

    DraftContents(Revision revision) {
        this.contents = new Contents(HistoryLimits.DEFAULT, revision);
    }

    @Override
    public void add(Lease lease) {
        if (contents.leases.find(lease.id()) == null) {
            contents.leases.add(lease);
        }
    }

    @Override
    public void add(KeyValue key) {
        RevisionWriter.load(contents, key.key(), key.value(), key.created(), key.modified(), key.version(),
                key.lease());
    }

    @Override
    public void apply(List<? extends Operation> changes) {
        RevisionWriter writer = new RevisionWriter(contents);
        for (Operation change : changes) {
            switch (change) {
                case Operation.PutKey put -> writer.put(put.key(), put.value(), put.lease());
                case Operation.DeleteKeys delete -> contents.keys.in(delete.range()).forEach(writer::delete);
                default -> throw new IllegalArgumentException("not a put or a deletion: " + change);
            }
        }
        writer.publish();
    }

    @Override
    public ReadView view() {
        return new RevisionView(contents, contents.revision());
    }

    @Override
    public List<Lease> leases() {
        return contents.leases.all();
    }

    @Override
    public long bytes() {
        return contents.bytes();
    }
}
