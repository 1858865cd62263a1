package dev.roster.server.store.raft.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this member's data is known to differ from the majority's. It then takes no part in Raft and serves no client, also
 * after a restart. It changes no file, because it may be the only one with the newest data.
 *
 * <p>The marker file has two lines: the number of its format, and the cause. Thread-safe.
 */
public final class Divergence {

    public static final String FILE = "diverged";

    private static final Logger LOG = LoggerFactory.getLogger(Divergence.class);
    private static final String FORMAT = "format=1\n";

    private final Path file;
    private volatile @Nullable String cause;

    public Divergence(Path file) {
        this.file = file;
        if (Files.exists(file)) {
            try {
                String content = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                report(content.lines().skip(1).findFirst().orElse("the cause was not recorded"));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + file, e);
            }
        }
    }

    /** Returns how the data differs, or null if it is not known to. */
    public @Nullable String cause() {
        return cause;
    }

    public boolean isOn() {
        return cause != null;
    }

    /** Durable on return. */
    public void begin(String how) {
        report(how);
        MemberDirectory.writeSynced(file, (FORMAT + how + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void report(String how) {
        cause = how;
        LOG.error(
                "This member has diverged and serves no client: {}. It keeps its files, which may hold data that the others"
                        + " lack. 'bin/roster members rebuild' saves them and resyncs it; see docs/operating/recovery.md",
                how);
    }
}
