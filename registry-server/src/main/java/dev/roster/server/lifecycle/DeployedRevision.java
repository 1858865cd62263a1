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
 * Keeps a rolling upgrade from losing the quorum. Before Kubernetes removes the next member, it checks only the
 * readiness of the one it has just replaced. So a member that returns in a new revision of the deployment takes part at
 * once, but is ready only when the cluster can spare another member. That does not apply to restarts within a revision
 * or to new members. No member is ready before it is a voter: those replaced after it need its vote.
 */
public final class DeployedRevision {

    /** Holds the revision in which this member was last ready. */
    static final String FILE = "deployed-revision";

    private static final Logger LOG = LoggerFactory.getLogger(DeployedRevision.class);

    private final Path file;
    private final @Nullable String revision;
    private volatile boolean waits;
    private volatile boolean kept;

    /** @param revision null if none is configured */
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

    /** Returns whether a member that has caught up with a leader may count as ready. */
    boolean admits(ClusterState state) {
        if (state.isReplica()) {
            return true;
        }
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
