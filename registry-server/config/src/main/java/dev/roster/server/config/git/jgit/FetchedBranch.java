package dev.roster.server.config.git.jgit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.config.git.Commit;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Repositories;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.PushConnection;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.TagOpt;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.treewalk.TreeWalk;

/** The head of a branch in a clone. Nothing is checked out, so names in a repository never become local paths. */
final class FetchedBranch implements Repositories.Branch {
    /** The ref that tells the next fetch what the clone already has. */
    private static final String FETCHED = "refs/heads/fetched";
    /** Trees can share subtrees, so a few bytes can expand to millions of folders. */
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_PATH_BYTES = 1024;

    private final Repository clone;
    private final Remote remote;
    private final RevCommit tip;
    private final Commit head;
    private final String folder;
    private final ObjectReader reader;

    private FetchedBranch(Repository clone, Remote remote, ObjectId id) throws IOException {
        this.clone = clone;
        this.remote = remote;
        this.tip = clone.parseCommit(id);
        this.head = describe(tip);
        this.folder = remote.settings().location().folder();
        this.reader = clone.newObjectReader();
    }

    static Repositories.Branch fetch(Path directory, Remote remote) throws IOException {
        Repository clone = BoundedClone.open(directory, remote.rules().maxBytes());
        try {
            ObjectId id = remote.talk(clone, transport -> fetchTip(clone, transport, remote.ref()));
            RefUpdate update = clone.updateRef(FETCHED);
            update.setNewObjectId(id);
            update.forceUpdate();
            return new FetchedBranch(clone, remote, id);
        } catch (IOException e) {
            clone.close();
            throw e;
        }
    }

    private static ObjectId fetchTip(Repository clone, Transport transport, String name) throws IOException {
        transport.setDepth(1);
        transport.setTagOpt(TagOpt.NO_TAGS);
        try (FetchConnection connection = transport.openFetch(List.of(new RefSpec(name)))) {
            Ref ref = connection.getRef(name);
            ObjectId id = ref == null ? null : ref.getObjectId();
            if (id == null) {
                throw new IOException("the repository has no branch " + Repository.shortenRefName(name));
            }
            if (!clone.getObjectDatabase().has(id)) {
                connection.fetch(NullProgressMonitor.INSTANCE, List.of(ref), Set.of());
            }
            return id;
        }
    }

    private static Commit describe(RevCommit commit) {
        PersonIdent author = commit.getAuthorIdent();
        return new Commit(commit.name(), author == null ? "" : author.getName(), commit.getShortMessage());
    }

    @Override
    public Commit head() {
        return head;
    }

    @Override
    public List<Entry> files(int limit) {
        try {
            if (folder.isEmpty()) {
                return files(tip.getTree(), limit);
            }
            try (TreeWalk top = TreeWalk.forPath(reader, folder, tip.getTree())) {
                return top != null && top.isSubtree() ? files(top.getObjectId(0), limit) : List.of();
            }
        } catch (IOException | LargeObjectException e) {
            throw unreadable(e);
        }
    }

    private List<Entry> files(ObjectId tree, int limit) throws IOException {
        List<Entry> files = new ArrayList<>();
        try (TreeWalk walk = new TreeWalk(reader)) {
            walk.addTree(tree);
            for (int seen = 0; files.size() < limit && walk.next(); seen++) {
                requireBounds(walk, seen);
                if (walk.getNameString().startsWith(".")) {
                    continue;
                }
                if (walk.isSubtree()) {
                    walk.enterSubtree();
                } else {
                    files.add(new Entry(walk.getPathString(), walk.getObjectId(0).name(),
                            (walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE));
                }
            }
        }
        return files;
    }

    @Override
    public Optional<byte[]> read(Entry file, int maxBytes) {
        ObjectId id = ObjectId.fromString(file.blob());
        try {
            return reader.getObjectSize(id, Constants.OBJ_BLOB) > maxBytes
                    ? Optional.empty()
                    : Optional.of(reader.open(id, Constants.OBJ_BLOB).getCachedBytes(maxBytes));
        } catch (IOException | LargeObjectException e) {
            throw unreadable(e);
        }
    }

    private FailedException unreadable(Exception cause) {
        return FailedException.refused(head, "The commit cannot be read: " + cause.getMessage(), List.of());
    }

    @Override
    public String blobId(String content) {
        try (ObjectInserter ids = new ObjectInserter.Formatter()) {
            return ids.idFor(Constants.OBJ_BLOB, content.getBytes(UTF_8)).name();
        }
    }

    @Override
    public Commit push(Map<String, String> written, Set<String> deleted, String author, String message, Instant at) {
        AtomicBoolean mayBeSent = new AtomicBoolean(true);
        try (ObjectInserter inserter = clone.newObjectInserter()) {
            CommitBuilder builder = new CommitBuilder();
            builder.setTreeId(editTree(inserter, written, deleted));
            builder.setParentId(tip);
            builder.setAuthor(new PersonIdent(author, "", at, ZoneOffset.UTC));
            builder.setCommitter(new PersonIdent("Roster", "", at, ZoneOffset.UTC));
            builder.setMessage(message.replace('\0', ' ') + "\n");
            ObjectId id = inserter.insert(builder);
            inserter.flush();
            Commit commit = describe(clone.parseCommit(id));
            requireTaken(remote.talk(clone, transport -> send(transport, id, mayBeSent)));
            return commit;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            // The unchecked exceptions come from paths that Git does not allow.
            if (mayBeSent.getAndSet(false)) {
                throw FailedException.unreachable("The commit cannot be pushed: " + e.getMessage(), e);
            }
            OutcomeUnknownException unknown = new OutcomeUnknownException("the repository has not answered the push");
            unknown.initCause(e);
            throw unknown;
        }
    }

    private ObjectId editTree(ObjectInserter inserter, Map<String, String> written, Set<String> deleted)
            throws IOException {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        requireSmallTree();
        DirCache index = DirCache.read(reader, tip.getTree());
        DirCacheEditor editor = index.editor();
        deleted.forEach(path -> editor.add(new DirCacheEditor.DeletePath(prefix + path)));
        for (Map.Entry<String, String> file : written.entrySet()) {
            ObjectId blob = inserter.insert(Constants.OBJ_BLOB, file.getValue().getBytes(UTF_8));
            editor.add(new DirCacheEditor.PathEdit(prefix + file.getKey()) {
                @Override
                public void apply(DirCacheEntry entry) {
                    entry.setFileMode(entry.getRawMode() == 0 ? FileMode.REGULAR_FILE : entry.getFileMode());
                    entry.setObjectId(blob);
                }
            }.setReplace(false));
        }
        editor.finish();
        return index.writeTree(inserter);
    }

    /** An index holds all paths of the repository, those outside the folder too. */
    private void requireSmallTree() throws IOException {
        try (TreeWalk walk = new TreeWalk(reader)) {
            walk.addTree(tip.getTree());
            for (int seen = 0; walk.next(); seen++) {
                requireBounds(walk, seen);
                if (walk.isSubtree()) {
                    walk.enterSubtree();
                }
            }
        }
    }

    private static void requireBounds(TreeWalk walk, int seen) throws IOException {
        if (seen > MAX_ENTRIES || walk.getPathLength() > MAX_PATH_BYTES) {
            throw new IOException("it has more than " + MAX_ENTRIES + " files and folders, or a path of more than "
                    + MAX_PATH_BYTES + " bytes");
        }
    }

    /** The first to clear {@code mayBeSent} wins: this thread sends, or the timed-out caller reports not sent. */
    private RemoteRefUpdate send(Transport transport, ObjectId id, AtomicBoolean mayBeSent) throws IOException {
        RemoteRefUpdate update = new RemoteRefUpdate(clone, null, id, remote.ref(), false, null, tip);
        try (PushConnection connection = transport.openPush()) {
            Ref present = connection.getRef(remote.ref());
            if (present == null || !tip.equals(present.getObjectId())) {
                throw new IOException("somebody else has just pushed");
            }
            if (mayBeSent.getAndSet(false)) {
                connection.push(NullProgressMonitor.INSTANCE, Map.of(remote.ref(), update));
            }
            return update;
        }
    }

    private void requireTaken(RemoteRefUpdate update) throws IOException {
        if (update.getStatus() == RemoteRefUpdate.Status.AWAITING_REPORT) {
            throw new IOException("there is no report");
        }
        if (update.getStatus() != RemoteRefUpdate.Status.OK) {
            throw FailedException.refused(head, "The repository refuses the commit: " + update.getMessage(), List.of());
        }
    }

    @Override
    public void close() {
        reader.close();
        clone.close();
    }
}
