package dev.roster.server.lifecycle;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cli.StoppedMember;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.raft.FatalHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds a member that has diverged. At an admin's request it writes a marker and exits. Its next start moves its Raft
 * data into a folder of its own, saves that as a backup, and resyncs from the other members.
 */
public final class MemberRebuild {

    /** The request is empty. The response is empty, or the reason for a refusal. */
    public static final String SUBJECT = "member/rebuild";

    /** Within the Raft data, so that it is moved along. */
    private static final String MARKER = "rebuild";
    private static final String OWNER = "member";
    private static final long RESPONSE_MILLIS = 500;
    private static final DateTimeFormatter FOLDER = DateTimeFormatter.ofPattern("'diverged-'yyyyMMdd'T'HHmmss'Z'")
            .withZone(ZoneOffset.UTC);

    private static final Logger log = LoggerFactory.getLogger(MemberRebuild.class);

    private final Path marker;
    private final BooleanSupplier hasDiverged;
    private final FatalHandler exit;

    public MemberRebuild(Path data, BooleanSupplier hasDiverged, FatalHandler exit) {
        this.marker = data.resolve(DataDirectory.LOG_FOLDER).resolve(MARKER);
        this.hasDiverged = hasDiverged;
        this.exit = exit;
    }

    /** Returns the reason for a refusal. If that is empty, the process exits once the response has left. */
    public String request() {
        if (!hasDiverged.getAsBoolean()) {
            return "it has not diverged";
        }
        try {
            AtomicFile.write(marker, marker.resolveSibling(MARKER + ".tmp"), new byte[0]);
        } catch (IOException e) {
            return "it cannot write to its data directory: " + e;
        }
        IllegalStateException requested = new IllegalStateException("a rebuild was requested");
        requested.setStackTrace(new StackTraceElement[0]);
        CompletableFuture.delayedExecutor(RESPONSE_MILLIS, TimeUnit.MILLISECONDS).execute(() -> exit
                .fatal("An admin has asked to rebuild this member. Start it again: it then saves its data and resyncs.",
                        requested));
        return "";
    }

    /** Sets the Raft data aside if a rebuild was requested. Call before the engine starts. */
    public static void prepare(Path data, Instant now) {
        Path raft = data.resolve(DataDirectory.LOG_FOLDER);
        if (Files.notExists(raft.resolve(MARKER))) {
            return;
        }
        Path kept = data.resolve(FOLDER.format(now));
        try {
            Files.createDirectories(kept, OwnerOnly.directory());
            Files.copy(data.resolve(OWNER), kept.resolve(OWNER), StandardCopyOption.REPLACE_EXISTING);
            AtomicFile.rename(raft, kept.resolve(DataDirectory.LOG_FOLDER));
            AtomicFile.syncDirectory(data);
        } catch (IOException e) {
            throw new StartRefusedException("The data of this member cannot be moved to " + kept + ": " + e + ".",
                    "Check the disk, then start again.");
        }
        Path backup = kept.resolve("state.backup");
        try {
            StoppedMember.backUp(kept, backup);
            log.warn("This member is being rebuilt. Its old data is in {}. Delete {} when you no longer need it",
                    backup,
                    kept);
        } catch (IOException e) {
            log.warn(
                    "This member is being rebuilt. Its old files are in {}, but no backup of them could be written: {}",
                    kept, e.getMessage());
        }
    }
}
