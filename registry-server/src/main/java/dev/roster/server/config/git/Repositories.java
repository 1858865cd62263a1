package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.git.GitSource.Settings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The way to Git repositories. One thread at a time works with that of a namespace, which {@link GitAccess} sees to. What fails on the way
 * is a {@link Fetch.FailedException}, in words for a person.
 */
public interface Repositories {

    /** Refuses a location that this member's settings rule out, as an invalid argument. Asks no network. */
    void requireAllowed(GitLocation location);

    /** Returns a new private key for SSH. */
    String newPrivateKey();

    /** Returns the public half of a key, and refuses one that cannot be read as an invalid argument. */
    String publicKey(String privateKey);

    /** Fetches the last commit of a branch, within a bounded time. */
    Branch fetch(NamespaceName namespace, Settings settings, GitCredentials credentials);

    /** Returns the namespaces of which something is kept on the disk. */
    Set<NamespaceName> cached();

    /** Drops what is kept for a namespace. */
    void forget(NamespaceName namespace);

    /** A branch as it was fetched. Paths are below the folder of the location. */
    interface Branch extends AutoCloseable {
        Commit head();

        /** Lists the files that are not hidden, no more than a number; none if the folder is not there. */
        List<Entry> files(int limit);

        /** Returns the content of a plain file, empty if it is larger than that. */
        Optional<byte[]> read(Entry file, int maxBytes);

        /** Returns the id that Git gives to a content. */
        String blobId(String content);

        /**
         * Adds a commit to the branch, if nobody else has since it was fetched.
         *
         * @param written texts by path
         * @throws dev.roster.server.store.StoreException.OutcomeUnknownException if it was sent, and no answer came
         */
        Commit push(Map<String, String> written, Set<String> deleted, String author, String message, Instant at);

        @Override
        void close();
    }

    /**
     * A file of a commit.
     *
     * @param isPlain false for a symbolic link and for a submodule
     */
    record Entry(String path, String blob, boolean isPlain) {}
}
