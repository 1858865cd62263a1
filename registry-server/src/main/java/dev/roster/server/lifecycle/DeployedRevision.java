package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps whoever replaces members one after another from taking the majority away. Kubernetes looks at the readiness of the member
 * that it has just replaced, and at no other, before it removes the next one. So a member that comes back in another revision of
 * the deployment takes part at once, but is ready only when the cluster can spare one more member. Restarts within a revision, and
 * members that have never run, are ready without that. No member is ready before it has its vote: those that are replaced after it
 * need that for their majority.
 */
public final class DeployedRevision {

    /** Holds the revision in which this member was ready last. */
    static final String FILE = "deployed-revision";

    private static final Logger LOG = LoggerFactory.getLogger(DeployedRevision.class);

    private final Path file;
    private final @Nullable String revision;
    private volatile boolean waits;
    private volatile boolean kept;

    /**
     * @param data as it was before this start
     * @param revision null if nobody said one
     */
    public DeployedRevision(DataDirectory data, @Nullable String revision) {
        this.file = data.path().resolve(FILE);
        this.revision = revision;
        this.kept = revision == null || revision.equals(read());
        this.waits = !kept && data.hasRun();
    }

    private @Nullable String read() {
        try {
            return Files.exists(file) ? Files.readString(file).strip() : null;
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so this member is taken for one of another revision", file, e);
            return null;
        }
    }

    /**
     * Tells whether a member that could serve may also count as ready.
     *
     * @param state of a member that has caught up with a leader
     */
    boolean admits(ClusterState state) {
        if (revision != null
                && state.members().stream().anyMatch(one -> one.id().equals(state.member()) && !one.voter())) {
            return false;
        }
        if (waits && !state.canSpareAMember()) {
            return false;
        }
        waits = false;
        keep();
        return true;
    }

    private synchronized void keep() {
        if (kept || revision == null) {
            return;
        }
        try {
            Files.writeString(file, revision);
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so this member will wait for the others at its next start", file, e);
        }
        kept = true;
    }
}
