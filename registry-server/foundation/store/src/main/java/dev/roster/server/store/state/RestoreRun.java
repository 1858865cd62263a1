package dev.roster.server.store.state;

import dev.roster.server.store.BackupReader;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.ChunkReader;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.Contents.HistoryLimits;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Builds the contents that a {@link Restore} asks for, beside those that there are. */
final class RestoreRun {
    private final Contents present;
    private final Restore command;

    /** What replaces the present contents. */
    record Replacement(Contents contents, BackupHeader backup) {}

    private RestoreRun(Contents present, Restore command) {
        this.present = present;
        this.command = command;
    }

    /**
     * Builds the contents; changes nothing.
     *
     * @throws InvalidCommandException if the store must be empty and is not, or the parts are no valid backup
     */
    static Replacement run(Contents present, Restore command, HistoryLimits limits) {
        return new RestoreRun(present, command).run(limits);
    }

    private Replacement run(HistoryLimits limits) {
        if (command.ontoEmpty()) {
            checkEmpty();
        }
        if (!CompareCheck.allHold(present.keys, command.conditions(), present.revision().value())) {
            throw new InvalidCommandException("conditions", "not met", "a state that has not changed");
        }
        try {
            // The header says at which revision the contents begin, so the whole is checked first and then loaded.
            BackupReader.Contents backup = BackupReader.read(new Parts(), BackupReader.Sink.NONE);
            if (backup.dataVersion().isAfter(present.dataVersion())) {
                throw new InvalidCommandException("parts", "of data version " + backup.dataVersion(),
                        "at most " + present.dataVersion() + ", which all members know");
            }
            long next = Math.max(present.revision().value(), backup.header().revision().value()) + 1;
            Contents contents = new Contents(limits, new Revision(next));
            contents.judgeIn(present.judgingTerm());
            contents.agreeOn(present.dataVersion());
            Loader loader = new Loader(contents, present);
            BackupReader.read(new Parts(), loader);
            command.kept().forEach(range -> keep(range, loader));
            PutKey mark = command.mark();
            RevisionWriter.load(contents, mark.key(), mark.value(), contents.revision(), contents.revision(), 1,
                    LeaseId.NONE);
            return new Replacement(contents, backup.header());
        } catch (CorruptStateException | IOException e) {
            throw new InvalidCommandException("parts", "damaged: " + e.getMessage(), "a whole backup");
        }
    }

    private void keep(KeyRange range, Loader loader) {
        for (KeyChain chain : present.keys.in(range)) {
            KeyValue kept = chain.newest().current;
            if (kept != null && loader.contents.keys.find(kept.key()) == null) {
                LeaseTable.Holding holding = present.leases.find(kept.lease());
                if (holding != null && loader.contents.leases.find(kept.lease()) == null) {
                    loader.lease(kept.lease(), holding.lease.ttl());
                }
                loader.key(kept);
            }
        }
    }

    private void checkEmpty() {
        if (!present.leases.all().isEmpty()) {
            throw new InvalidCommandException("store", "one with leases", "an empty one");
        }
        for (KeyChain chain : present.keys.all()) {
            Version newest = chain.newest();
            if (newest.current != null && !newest.key.startsWith(command.parts())) {
                throw new InvalidCommandException("store", "one with the key " + newest.key, "an empty one");
            }
        }
    }

    /** Loads records into contents that are not visible yet. */
    record Loader(Contents contents, Contents present) implements BackupReader.Sink {
        @Override
        public void lease(LeaseId id, Duration ttl) {
            contents.leases.add(new Lease(id, ttl));
        }

        @Override
        public void key(KeyValue key) {
            Revision created = key.created();
            Revision modified = key.modified().equals(created) ? created : key.modified();
            Value value = present.share(key.key(), key.value());
            RevisionWriter.load(contents, key.key(), value, created, modified, key.version(), key.lease());
        }
    }

    /** The values of the parts, one after another. */
    private final class Parts implements ChunkReader.Source {
        private final Iterator<Value> values;
        private byte[] value = new byte[0];
        private int offset;

        Parts() {
            List<Value> all = new ArrayList<>();
            for (KeyChain chain : present.keys.in(KeyRange.prefix(command.parts()))) {
                KeyValue part = chain.newest().current;
                if (part != null) {
                    all.add(part.value());
                }
            }
            values = all.iterator();
        }

        @Override
        public void readFully(byte[] bytes, int from, int length) throws IOException {
            int to = from;
            while (to < from + length) {
                if (offset == value.length) {
                    if (!values.hasNext()) {
                        throw new EOFException();
                    }
                    value = values.next().toBytes();
                    offset = 0;
                }
                int part = Math.min(from + length - to, value.length - offset);
                System.arraycopy(value, offset, bytes, to, part);
                offset += part;
                to += part;
            }
        }
    }
}
