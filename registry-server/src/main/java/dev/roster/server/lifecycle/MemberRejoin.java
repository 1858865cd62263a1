package dev.roster.server.lifecycle;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.OutsiderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Lets a removed member rejoin on its old volume. Kubernetes restarts it in the same pod until the pod is deleted, and
 * there it must stay out. A new pod with its name means that it is wanted again: it sets its data aside and joins as a
 * new member.
 *
 * <p>The marker files are not synced. A member that lacks one learns of its removal from the others, and rejoins one
 * start later.
 */
public final class MemberRejoin {

    /** Holds the pod in which this member last took part. */
    static final String POD = "member-in-pod";

    /** Exists if this member knows that it was removed. */
    static final String REMOVED = "member-removed";

    /** The Raft data from before the last removal. */
    static final String SET_ASIDE = "raft-before-removal";

    private static final Logger log = LoggerFactory.getLogger(MemberRejoin.class);

    private final Path data;
    private final @Nullable String pod;
    private volatile boolean noted;

    private MemberRejoin(Path data, @Nullable String pod) {
        this.data = data;
        this.pod = pod;
    }

    /**
     * Prepares the data directory for the Raft engine.
     *
     * @param pod null if members do not rejoin automatically; no file is read or written then
     * @throws StartRefusedException if this member was removed in this pod
     */
    public static MemberRejoin open(Path data, @Nullable String pod) {
        MemberRejoin readmission = new MemberRejoin(data, pod);
        if (pod != null && Files.exists(data.resolve(REMOVED))) {
            try {
                readmission.beginAnew();
            } catch (IOException e) {
                throw new StartRefusedException(
                        "The data of this member, which was removed, cannot be set aside: " + e + ".",
                        "Start it with an empty data directory.");
            }
        }
        return readmission;
    }

    private void beginAnew() throws IOException {
        if (Files.exists(data.resolve(POD)) && Files.readString(data.resolve(POD)).equals(pod)) {
            throw new StartRefusedException("This member was removed from the cluster.",
                    "To rejoin, delete its pod: the new pod joins automatically.");
        }
        Path state = data.resolve(DataDirectory.LOG_FOLDER);
        if (Files.exists(state)) {
            FileSystemUtils.deleteRecursively(data.resolve(SET_ASIDE));
            Files.move(state, data.resolve(SET_ASIDE), StandardCopyOption.ATOMIC_MOVE);
        }
        Files.delete(data.resolve(REMOVED));
        log.info("This member was removed earlier, and is rejoining. Its old data is in {}, which may be deleted",
                data.resolve(SET_ASIDE));
    }

    /** Records that this member takes part in this pod. Idempotent. */
    public void takesPart() {
        if (!noted && pod != null) {
            noted = true;
            write(POD, pod);
        }
    }

    /** Returns a handler that records a removal reported by other members. */
    public FatalHandler noting(FatalHandler fatal) {
        return (message, cause) -> {
            if (cause instanceof OutsiderException outsider && outsider.wasRemoved()) {
                wasRemoved();
            }
            fatal.fatal(message, cause);
        };
    }

    /** Returns a seat that records this member's own removal. */
    public GracefulLeave.Seat noting(GracefulLeave.Seat seat) {
        return new GracefulLeave.Seat() {
            @Override
            public boolean resign() {
                return seat.resign();
            }

            @Override
            public String giveUp() {
                takesPart();
                String refusal = seat.giveUp();
                if (refusal.isEmpty()) {
                    wasRemoved();
                }
                return refusal;
            }
        };
    }

    private void wasRemoved() {
        if (pod != null) {
            write(REMOVED, "");
        }
    }

    private void write(String file, String content) {
        try {
            Files.writeString(data.resolve(file), content);
        } catch (IOException e) {
            log.warn("{} cannot be written", data.resolve(file), e);
        }
    }
}
