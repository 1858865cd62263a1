package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.snapshot.SnapshotSeal.SealedInput;
import dev.roster.server.store.state.StateImage;
import io.atomix.primitive.service.BackupInput;
import io.atomix.primitive.service.BackupOutput;
import io.atomix.primitive.service.Commit;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.primitive.service.ServiceContext;
import io.atomix.primitive.session.Session;
import io.atomix.primitive.session.SessionId;
import io.atomix.utils.serializer.Namespaces;
import io.atomix.utils.serializer.Serializer;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Applies committed log entries to the replica. All calls come from the one thread of the service.
 *
 * <p>An instance lives from one snapshot to the next; the {@link BatchMachine} behind it is the member's and stays. What
 * can't be applied or read stops the member: Atomix would log the error and go on.
 */
public final class StoreService implements PrimitiveService {

    private static final byte[] DONE = new byte[0];
    private static final Serializer SERIALIZER = Serializer.using(Namespaces.BASIC);

    private final BatchMachine machine;
    private final LongPredicate isNext;
    private final LongConsumer restored;
    private final BatchListener listener;
    private final Consumer<StateImage> images;
    private final StateFiles files;
    private final FatalHandler fatal;

    /**
     * Wraps the state machine, which outlives this service.
     *
     * @param isNext whether the state has exactly the entries before this one
     * @param restored gets the last entry of each snapshot that the state was replaced with
     */
    public StoreService(BatchMachine machine, LongPredicate isNext, LongConsumer restored, BatchListener listener,
            Consumer<StateImage> images, StateFiles files,
            FatalHandler fatal) {
        this.machine = machine;
        this.isNext = isNext;
        this.restored = restored;
        this.listener = listener;
        this.images = images;
        this.files = files;
        this.fatal = fatal;
    }

    @Override
    public byte[] apply(Commit<byte[]> commit) {
        if (!isNext.test(commit.index())) {
            // ApplyGuard stops the member, unless a later snapshot replaces this entry.
            throw new IllegalStateException("the state lacks entries before " + commit.index());
        }
        try {
            Batch batch = CommandCodec.decodeBatch(commit.value());
            Instant time = Instant.ofEpochMilli(commit.wallClockTime().unixTimestamp());
            byte[] outcomes = machine.apply(time, batch);
            listener.applied(commit.index(), batch, outcomes);
            return DONE;
        } catch (RuntimeException | Error e) {
            fatal.fatal("Log entry " + commit.index()
                    + " can't be applied: this program does not know it, or it is damaged. "
                    + "Start the version that wrote it, or remove this member's data directory and let it resync"
                    + " from the other members.", e);
            throw e;
        }
    }

    /** Notes the state, which {@code SnapshotTaker} writes behind what Atomix has written, on a thread of its own. */
    @Override
    public void backup(BackupOutput output) {
        images.accept(machine.image());
    }

    @Override
    public void restore(BackupInput input) {
        try (SealedInput sealed = SnapshotSeal.reader(input)) {
            machine.stateMachine().forgetHistory();
            SnapshotManifest manifest = SnapshotManifest.read(sealed);
            if (manifest == null) {
                machine.restore(new DataInputStream(sealed));
            } else {
                files.restore(manifest, machine);
            }
            if (sealed.read() >= 0) {
                throw new CorruptStateException("bytes are left after the state");
            }
            restored.accept(sealed.last().index());
        } catch (IOException | RuntimeException | Error e) {
            fatal.fatal(MemberStartException.isDiskError(e)
                    ? "The snapshot can't be read. " + MemberStartException.CHECK_THE_DISK
                    : "The snapshot can't be restored: a newer version than this program wrote it, or it is damaged. "
                            + "Start the version that the other members run. If it is that: "
                            + MemberStartException.TAKE_STATE_ANEW,
                    e);
            throw new IllegalStateException("restore failed", e);
        }
    }

    @Override
    public void init(ServiceContext context) {}

    @Override
    public void tick(WallClockTimestamp timestamp) {}

    @Override
    public Serializer serializer() {
        return SERIALIZER;
    }

    @Override
    @SuppressWarnings("rawtypes") // Atomix declares it so
    public void register(Session session) {}

    @Override
    public void expire(SessionId sessionId) {}

    @Override
    public void close(SessionId sessionId) {}

    /** Notified of every batch applied locally, regardless of its proposer. */
    @FunctionalInterface
    public interface BatchListener {

        /**
         * Called by the thread that applies; must return at once.
         *
         * @param index of its entry in the log
         * @param outcomes for {@link CommandCodec#decodeOutcomes}; none when they are forgotten
         */
        void applied(long index, Batch batch, byte[] outcomes);
    }
}
