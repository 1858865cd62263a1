package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Repositories.Ancestry;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.PausingThread;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Limits concurrent Git operations: one per namespace, a few per member, with a bounded queue. Thread-safe. */
public final class GitAccess {
    /**
     * Limit (Git): Repositories that a member works on at once, without those that it is downloading.
     *
     * <p>Each may hold all documents of a commit in memory.
     */
    static final int MAX_WORKING = 4;
    private static final int MAX_WAITING = 32;

    private final Repositories repositories;
    private final SecretVault vault;
    private final Duration patience;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition freed = lock.newCondition();
    private final Set<NamespaceName> working = new HashSet<>();
    /** How many of those are downloading to the disk, which needs no slot. */
    private int downloading;
    private int waiting;

    /**
     * Creates the limiter.
     *
     * @param vault decrypts credentials
     * @param patience how long a thread waits for a slot
     */
    public GitAccess(Repositories repositories, SecretVault vault, Duration patience) {
        this.repositories = repositories;
        this.vault = vault;
        this.patience = patience;
    }

    /**
     * Runs work once a slot for the namespace is free.
     *
     * @throws GitUnavailableException if that takes too long, or too many wait
     */
    <T> T inTurn(NamespaceName namespace, Supplier<T> work) {
        if (!idle(() -> enter(namespace, patience))) {
            throw new GitUnavailableException(namespace, "This member is busy with other fetches and pushes");
        }
        try {
            return work.get();
        } finally {
            leave(namespace);
        }
    }

    SecretVault vault() {
        return vault;
    }

    /** Fetches a branch. The calling thread must hold the namespace's slot. */
    Branch fetch(NamespaceName namespace, GitSource source) {
        GitCredentials credentials = credentials(namespace, source);
        return download(() -> repositories.fetch(namespace, source.settings(), credentials));
    }

    /** Fetches a tag or commit, if it exists. The calling thread must hold the namespace's slot. */
    Optional<Branch> fetchRevision(NamespaceName namespace, GitSource source, String label) {
        GitCredentials credentials = credentials(namespace, source);
        return download(() -> repositories.fetchRevision(namespace, source.settings(), credentials, label));
    }

    /** Finds a commit in the branch. The calling thread must hold the namespace's slot. */
    Ancestry fetchAncestry(NamespaceName namespace, GitSource source, int depth, String commit, String published) {
        GitCredentials credentials = credentials(namespace, source);
        return download(
                () -> repositories.fetchAncestry(namespace, source.settings(), credentials, depth, commit, published));
    }

    private GitCredentials credentials(NamespaceName namespace, GitSource source) {
        try {
            return GitCredentials.open(vault, namespace, source);
        } catch (SecretException e) {
            throw FailedException.unreachable("The credentials cannot be decrypted: " + e.getMessage(), e);
        }
    }

    /** Drops the clones of all other namespaces, unless they are in use. */
    void keepOnly(Collection<NamespaceName> following) {
        for (NamespaceName namespace : repositories.cached()) {
            if (!following.contains(namespace) && enter(namespace, Duration.ZERO)) {
                try {
                    repositories.forget(namespace);
                } finally {
                    leave(namespace);
                }
            }
        }
    }

    /** Runs blocking work other than a store call, releasing the thread's CPU slot meanwhile. */
    static <T> T idle(Supplier<T> wait) {
        if (!(Thread.currentThread() instanceof PausingThread thread)) {
            return wait.get();
        }
        thread.pause();
        try {
            return wait.get();
        } finally {
            thread.resume();
        }
    }

    /** Frees the slot meanwhile, so that hanging hosts cannot take them all. The namespace stays locked. */
    private <T> T download(Supplier<T> transfer) {
        return idle(() -> {
            locked(() -> downloading++);
            try {
                return transfer.get();
            } finally {
                locked(() -> {
                    while (isFull()) {
                        freed.awaitUninterruptibly();
                    }
                    downloading--;
                });
            }
        });
    }

    private boolean isFull() {
        return working.size() - downloading >= MAX_WORKING;
    }

    private boolean enter(NamespaceName namespace, Duration wait) {
        lock.lock();
        try {
            waiting++;
            long left = waiting > MAX_WAITING ? 0 : wait.toNanos();
            while (isFull() || working.contains(namespace)) {
                if (left <= 0) {
                    return false;
                }
                left = freed.awaitNanos(left);
            }
            return working.add(namespace);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    private void leave(NamespaceName namespace) {
        locked(() -> working.remove(namespace));
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
            freed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
