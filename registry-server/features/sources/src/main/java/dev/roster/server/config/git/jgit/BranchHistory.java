package dev.roster.server.config.git.jgit;

import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.Repositories.Ancestry;
import dev.roster.server.config.git.Repositories.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.transport.FetchConnection;

/** Looks for a commit among the latest of a branch. */
final class BranchHistory {
    private final RevWalk walk;
    private final GitLocation location;

    private BranchHistory(RevWalk walk, GitLocation location) {
        this.walk = walk;
        this.location = location;
    }

    static Ancestry fetch(Path directory, Remote remote, int depth, String commit, String published)
            throws IOException {
        try (Repository clone = BoundedClone.open(directory, remote.rules().maxBytes())) {
            ObjectId tip = remote.talk(clone, transport -> {
                try (FetchConnection connection = FetchedBranch.open(transport, remote.ref(), depth)) {
                    Ref ref = connection.getRef(remote.ref());
                    ObjectId id = ref == null ? null : ref.getObjectId();
                    if (id == null) {
                        throw new IOException("the repository has no branch " + remote.settings().location().branch());
                    }
                    connection.fetch(NullProgressMonitor.INSTANCE, List.of(ref), Set.of());
                    return id;
                }
            });
            try (RevWalk walk = new RevWalk(clone)) {
                return new BranchHistory(walk, remote.settings().location()).find(tip, commit, published);
            }
        }
    }

    private Ancestry find(ObjectId tip, String id, String publishedId) throws IOException {
        Map<String, RevCommit> history = new HashMap<>();
        walk.markStart(walk.parseCommit(tip));
        for (RevCommit one = walk.next(); one != null; one = walk.next()) {
            history.put(one.name(), one);
        }
        Set<String> shallow = walk.getObjectReader().getShallowCommits().stream().map(ObjectId::name)
                .filter(history::containsKey).collect(Collectors.toSet());
        RevCommit commit = history.get(id);
        if (commit == null) {
            return new Ancestry(false, !shallow.isEmpty(), false, Map.of(), Map.of(), Map.of());
        }
        RevCommit published = history.get(publishedId);
        walk.reset();
        return new Ancestry(true, shallow.contains(id), published != null && walk.isMergedInto(commit, published),
                commit.getParentCount() == 0 ? Map.of() : files(commit.getParent(0)), files(commit), files(tip));
    }

    private Map<String, String> files(ObjectId commit) throws IOException {
        return new TreeListing(walk.getObjectReader(), walk.parseCommit(commit).getTree(), location.filter().matcher(),
                Integer.MAX_VALUE).below(location.folder()).stream()
                .collect(Collectors.toMap(Entry::path, Entry::blob));
    }
}
