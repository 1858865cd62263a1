package dev.roster.server.config.git.jgit;

import dev.roster.server.config.git.Commit;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Repositories;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheEditor;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectIdRef;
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
import org.jspecify.annotations.Nullable;

/** The head of a branch in a clone. Nothing is checked out, so names in a repository never become local paths. */
final class FetchedBranch implements Repositories.Branch {
    /** The ref that tells the next fetch what the clone already has. */
    private static final String FETCHED = "refs/heads/fetched";
    /** How Git and JGit reject the request for a commit that they do not have or do not serve. */
    private static final Pattern UNKNOWN_COMMIT = Pattern.compile("not our ref|want \\w+ not valid");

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

    static Optional<Repositories.Branch> fetchRevision(Path directory, Remote remote, String label) throws IOException {
        if (!Repository.isValidRefName(Constants.R_TAGS + label)) {
            return Optional.empty();
        }
        Repository clone = BoundedClone.open(directory, remote.rules().maxBytes());
        try {
            Optional<ObjectId> id = remote.talk(clone, transport -> fetchLabel(clone, transport, label));
            if (id.isPresent()) {
                return Optional.of(new FetchedBranch(clone, remote, id.get()));
            }
        } catch (IOException e) {
            if (!(e instanceof IncorrectObjectTypeException)
                    && !UNKNOWN_COMMIT.matcher(String.valueOf(e.getMessage())).find()) {
                clone.close();
                throw e;
            }
        }
        clone.close();
        return Optional.empty();
    }

    private static Optional<ObjectId> fetchLabel(Repository clone, Transport transport, String label)
            throws IOException {
        String tag = Constants.R_TAGS + label;
        try (FetchConnection connection = open(transport, tag, 1)) {
            return download(clone, connection,
                    ObjectId.isId(label)
                            ? new ObjectIdRef.Unpeeled(Ref.Storage.NETWORK, label, ObjectId.fromString(label))
                            : connection.getRef(tag));
        }
    }

    private static ObjectId fetchTip(Repository clone, Transport transport, String name) throws IOException {
        try (FetchConnection connection = open(transport, name, 1)) {
            return download(clone, connection, connection.getRef(name)).orElseThrow(
                    () -> new IOException("the repository has no branch " + Repository.shortenRefName(name)));
        }
    }

    static FetchConnection open(Transport transport, String name, int depth) throws IOException {
        transport.setDepth(depth);
        transport.setTagOpt(TagOpt.NO_TAGS);
        return transport.openFetch(List.of(new RefSpec(name)));
    }

    private static Optional<ObjectId> download(Repository clone, FetchConnection connection, @Nullable Ref ref)
            throws IOException {
        ObjectId id = ref == null ? null : ref.getObjectId();
        if (id != null && !clone.getObjectDatabase().has(id)) {
            connection.fetch(NullProgressMonitor.INSTANCE, List.of(ref), Set.of());
        }
        return Optional.ofNullable(id);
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
            return new TreeListing(reader, tip.getTree(), remote.settings().location().filter().matcher(), limit)
                    .below(folder);
        } catch (IOException | LargeObjectException e) {
            throw unreadable(e);
        }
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
    public Commit push(Map<String, byte[]> written, Set<String> deleted, String author, String message, Instant at) {
        return pushAs(remote.settings().location().branch(), written, deleted, author, message, at);
    }

    @Override
    public Commit pushAs(String branch, Map<String, byte[]> written, Set<String> deleted, String author, String message,
            Instant at) {
        String ref = Constants.R_HEADS + branch;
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
            RevCommit commit = clone.parseCommit(id);
            Optional<ObjectId> existing = ref.equals(remote.ref())
                    ? Optional.empty()
                    : remote.talk(clone, transport -> {
                        try (FetchConnection connection = open(transport, ref, 1)) {
                            return download(clone, connection, connection.getRef(ref));
                        }
                    });
            if (existing.isPresent()) {
                RevCommit earlier = clone.parseCommit(existing.get());
                if (!earlier.getTree().equals(commit.getTree())) {
                    throw FailedException.refused(head, "The branch " + branch + " exists, and has other files",
                            List.of());
                }
                return describe(earlier);
            }
            requireTaken(remote.talk(clone, transport -> send(transport, ref, id, mayBeSent)));
            return describe(commit);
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

    private ObjectId editTree(ObjectInserter inserter, Map<String, byte[]> written, Set<String> deleted)
            throws IOException {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        requireSmallTree();
        DirCache index = DirCache.read(reader, tip.getTree());
        DirCacheEditor editor = index.editor();
        deleted.forEach(path -> editor.add(new DirCacheEditor.DeletePath(prefix + path)));
        for (Map.Entry<String, byte[]> file : written.entrySet()) {
            ObjectId blob = inserter.insert(Constants.OBJ_BLOB, file.getValue());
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
                TreeListing.requireBounds(walk.getPathLength(), seen);
                if (walk.isSubtree()) {
                    walk.enterSubtree();
                }
            }
        }
    }

    /** The first to clear {@code mayBeSent} wins: this thread sends, or the timed-out caller reports not sent. */
    private RemoteRefUpdate send(Transport transport, String ref, ObjectId id, AtomicBoolean mayBeSent)
            throws IOException {
        ObjectId expected = ref.equals(remote.ref()) ? tip : ObjectId.zeroId();
        RemoteRefUpdate update = new RemoteRefUpdate(clone, null, id, ref, false, null, expected);
        try (PushConnection connection = transport.openPush()) {
            Ref present = connection.getRef(ref);
            if (!expected.equals(present == null ? ObjectId.zeroId() : present.getObjectId())) {
                throw new IOException("somebody else has just pushed");
            }
            if (mayBeSent.getAndSet(false)) {
                connection.push(NullProgressMonitor.INSTANCE, Map.of(ref, update));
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
