package dev.roster.server.config.git.jgit;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitLocation;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.Repositories;
import dev.roster.server.config.git.Repositories.Ancestry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a shallow bare clone per namespace, so that fetches are incremental. A clone is only a cache: it is deleted
 * when it grows too large or a fetch fails.
 */
public final class Clones implements Repositories {
    /** Each fetch adds two or three files, and nothing repacks them. */
    private static final int MAX_FILES = 150;
    private static final Logger log = LoggerFactory.getLogger(Clones.class);

    private final Supplier<Path> directory;
    private final RemoteRules rules;
    private final ThreadFactory threads;
    private final Map<NamespaceName, Path> clones = new ConcurrentHashMap<>();

    /**
     * Creates the cache.
     *
     * @param directory creates the parent folder when the first clone is needed
     * @param threads run the network calls; an interrupt must abort their socket I/O, as it does for virtual threads
     */
    public Clones(Supplier<Path> directory, RemoteRules rules, ThreadFactory threads) {
        this.directory = directory;
        this.rules = rules;
        this.threads = threads;
    }

    @Override
    public void requireAllowed(GitLocation location) {
        if (!rules.allows(location.url())) {
            throw new InvalidArgumentException("url", location.url(), rules.allowedUrls().isEmpty()
                    ? "HTTPS or SSH; plain HTTP only where roster.git.allowed-urls names it"
                    : "one that begins as roster.git.allowed-urls says: " + String.join(", ", rules.allowedUrls()));
        }
    }

    @Override
    public String newPrivateKey() {
        return DeployKeys.generate();
    }

    @Override
    public String publicKey(String privateKey) {
        return DeployKeys.publicKey(privateKey);
    }

    @Override
    public Repositories.Branch fetch(NamespaceName namespace, Settings settings, GitCredentials credentials) {
        try {
            return FetchedBranch.fetch(folder(namespace), new Remote(settings, credentials, rules, threads));
        } catch (IOException e) {
            forget(namespace);
            throw FailedException.unreachable("The branch cannot be fetched: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<Repositories.Branch> fetchRevision(NamespaceName namespace, Settings settings,
            GitCredentials credentials, String label) {
        try {
            return FetchedBranch.fetchRevision(folder(namespace), new Remote(settings, credentials, rules, threads),
                    label);
        } catch (IOException e) {
            forget(namespace);
            throw FailedException.unreachable("The label cannot be fetched: " + e.getMessage(), e);
        }
    }

    @Override
    public Ancestry fetchAncestry(NamespaceName namespace, Settings settings, GitCredentials credentials, int depth,
            String commit, String published) {
        try {
            return BranchHistory.fetch(folder(namespace), new Remote(settings, credentials, rules, threads), depth,
                    commit, published);
        } catch (IOException | LargeObjectException e) {
            forget(namespace);
            throw FailedException.unreachable("The history of the branch cannot be fetched: " + e.getMessage(), e);
        }
    }

    private Path folder(NamespaceName namespace) throws IOException {
        Path folder = clones.get(namespace);
        if (folder == null || !Files.isDirectory(folder) || hasGrown(folder)) {
            forget(namespace);
            // A new name each time: an abandoned thread may still write to the old folder.
            folder = Files.createTempDirectory(directory.get(), namespace + "-");
            clones.put(namespace, folder);
        }
        return folder;
    }

    private boolean hasGrown(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            LongSummaryStatistics sizes = files.mapToLong(file -> file.toFile().length()).summaryStatistics();
            return sizes.getCount() > MAX_FILES || sizes.getSum() > 2 * rules.maxBytes();
        }
    }

    @Override
    public Set<NamespaceName> cached() {
        return Set.copyOf(clones.keySet());
    }

    @Override
    public void forget(NamespaceName namespace) {
        Path folder = clones.remove(namespace);
        try {
            if (folder != null) {
                FileUtils.delete(folder.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
            }
        } catch (IOException e) {
            log.warn("The clone in {} stays until the next start: {}", folder, e.getMessage());
        }
    }
}
