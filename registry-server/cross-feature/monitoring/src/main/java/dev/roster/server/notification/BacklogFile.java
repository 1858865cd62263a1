package dev.roster.server.notification;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps a member's unsent notifications across its restarts. A failure of the file stops no notification. For one thread. */
final class BacklogFile {
    static final int FORMAT = 1;
    private static final Logger log = LoggerFactory.getLogger(BacklogFile.class);

    /**
     * The content of the file.
     *
     * @param revision the last one whose events have been queued
     * @param waiting the queues, by the name of their receiver
     */
    record Backlog(int format, long revision, Map<String, List<Outbox.Waiting>> waiting,
            List<Outages.OpenOutage> outages) {}

    private final Path file;
    private @Nullable Backlog saved;
    private boolean failing;

    BacklogFile(Path file) {
        this.file = file;
    }

    Optional<Backlog> load() {
        try {
            return Files.exists(file)
                    ? Optional.of(JsonMapper.shared().readValue(file, Backlog.class))
                            .filter(backlog -> backlog.format() == FORMAT)
                    : Optional.empty();
        } catch (JacksonException e) {
            log.warn("Cannot read {}, so the notifications in it are not sent: {}", file, e.getOriginalMessage());
            return Optional.empty();
        }
    }

    /** Writes the backlog if it has changed. */
    void save(Backlog backlog) {
        if (backlog.equals(saved)) {
            return;
        }
        try {
            AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".tmp"),
                    JsonMapper.shared().writeValueAsBytes(backlog), OwnerOnly.file());
            saved = backlog;
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                log.warn("Cannot write {}, so a restart may repeat or lose notifications: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
