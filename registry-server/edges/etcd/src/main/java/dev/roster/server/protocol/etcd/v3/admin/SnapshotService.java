package dev.roster.server.protocol.etcd.v3.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.SnapshotResponse;
import dev.roster.server.backup.BackupTrailer;
import dev.roster.server.backup.Backups;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.grpc.Status;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The call Snapshot of the service Maintenance: a backup of all of Roster, which {@code bin/roster restore} takes. It
 * goes to a file first, since a slow client could outlast the history that a backup is read from; so a member serves
 * one at a time.
 */
public final class SnapshotService implements EtcdService {

    private static final int PIECE_BYTES = 32 * 1024;

    private final Backups backups;
    private final Path file;
    private final LongSupplier stateBytes;
    private final Semaphore turn = new Semaphore(1);

    /**
     * Creates the service.
     *
     * @param directory dedicated to it, and readable only by the server's user
     * @param stateBytes what the store takes in memory, which is more than its backup does
     */
    public SnapshotService(Backups backups, Path directory, LongSupplier stateBytes) {
        this.backups = backups;
        this.file = directory.resolve("snapshot.backup");
        this.stateBytes = stateBytes;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(Call.named("etcdserverpb.Maintenance/Snapshot", EmptyRequest.getDefaultInstance())
                .at("maintenance/snapshot")
                .download(Operation.audited("maintenance.snapshot", "cluster.backup").needs(Role.ADMIN),
                        (caller, _, client) -> send(caller, client)));
    }

    void send(Caller caller, Consumer<Message> client) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (!turn.tryAcquire()) {
            throw exhausted("this member is sending another snapshot; try again, or ask another member");
        }
        try (Closeable _ = () -> Files.deleteIfExists(file)) {
            write();
            read(client);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            turn.release();
        }
    }

    private void write() throws IOException {
        try (OutputStream output = Files.newOutputStream(file)) {
            // The disk is that of the log, and the member needs as much again for a snapshot of its own.
            if (Files.getFileStore(file).getUsableSpace() / 2 < stateBytes.getAsLong()) {
                throw exhausted("the disk of this member has no room for a snapshot; 'bin/roster backup' needs none");
            }
            backups.begin().writeTo(output);
        }
        BackupTrailer.append(file);
    }

    private void read(Consumer<Message> client) throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            long remaining = Files.size(file) - BackupTrailer.DIGEST_BYTES;
            while (remaining > 0) {
                int size = (int) Math.min(remaining, PIECE_BYTES);
                remaining -= size;
                client.accept(piece(input.readNBytes(size), remaining));
            }
            client.accept(piece(input.readAllBytes(), 0));
        }
    }

    private static Message piece(byte[] bytes, long remaining) {
        return SnapshotResponse.newBuilder().setRemainingBytes(remaining).setBlob(ByteString.copyFrom(bytes))
                .setVersion(EtcdMembers.CLUSTER_VERSION).build();
    }

    private static EtcdException exhausted(String sentence) {
        return new EtcdException(Status.RESOURCE_EXHAUSTED.withDescription("roster: " + sentence));
    }
}
