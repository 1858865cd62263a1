package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.git.GitSource.Settings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Access to Git repositories. {@link GitAccess} ensures that one thread at a time uses a namespace's repository.
 * Failures are thrown as {@link Fetch.FailedException} with a human-readable message.
 */
public interface Repositories {

    /** Rejects a location that this member's settings forbid, as an invalid argument. Uses no network. */
    void requireAllowed(GitLocation location);

    /** Returns a new private key for SSH. */
    String newPrivateKey();

    /** Returns the public key of a private key; rejects an unreadable one as an invalid argument. */
    String publicKey(String privateKey);

    /** Fetches the last commit of a branch, within a bounded time. */
    Branch fetch(NamespaceName namespace, Settings settings, GitCredentials credentials);

    /** Fetches a tag, or a commit by its full id, for reading only. Empty if the repository has none. */
    Optional<Branch> fetchRevision(NamespaceName namespace, Settings settings, GitCredentials credentials,
            String label);

    /** Fetches up to {@code depth} generations of a branch, and finds a commit among them. */
    Ancestry fetchAncestry(NamespaceName namespace, Settings settings, GitCredentials credentials, int depth,
            String commit, String published);

    /** Returns the namespaces that have a clone on disk. */
    Set<NamespaceName> cached();

    /** Deletes a namespace's clone. */
    void forget(NamespaceName namespace);

    /**
     * The place of a commit in a branch. The maps have blob ids by path.
     *
     * @param found whether the branch has it; if not, the maps are empty
     * @param cutOff whether older commits may answer differently
     * @param published whether the published commit is it, or contains it
     * @param before the files of its first parent
     */
    record Ancestry(boolean found, boolean cutOff, boolean published, Map<String, String> before,
            Map<String, String> files, Map<String, String> atHead) {}

    /** The files of a commit or a checkout. Paths are below the folder of the location. */
    interface Snapshot {
        Commit head();

        /** Lists up to {@code limit} files that are neither hidden nor filtered out; none if the folder does not exist. */
        List<Entry> files(int limit);

        /** Returns the content of a regular file, empty if it exceeds {@code maxBytes}. */
        Optional<byte[]> read(Entry file, int maxBytes);

    }

    /** A branch as it was fetched. */
    interface Branch extends Snapshot, AutoCloseable {

        /**
         * Pushes a commit, unless the branch has moved since it was fetched.
         *
         * @param written contents by path
         * @throws dev.roster.server.store.StoreException.OutcomeUnknownException if it was sent but no response came
         */
        Commit push(Map<String, byte[]> written, Set<String> deleted, String author, String message, Instant at);

        /** Pushes such a commit as a new branch. If that exists with the same files, returns its commit. */
        Commit pushAs(String branch, Map<String, byte[]> written, Set<String> deleted, String author, String message,
                Instant at);

        @Override
        void close();
    }

    /**
     * A file of a commit.
     *
     * @param isPlain false for a submodule and for a symbolic link that cannot be followed
     * @param isLinked whether its path leads through a symbolic link
     */
    record Entry(String path, String blob, boolean isPlain, boolean isLinked) {}
}
