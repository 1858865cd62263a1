package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.GitMark;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts due fetches on the leader. If two members both believe they lead, that only wastes a fetch. */
public final class GitPoller {
    /** Leaves one slot for user requests. */
    private static final int MAX_RUNNING = GitAccess.MAX_WORKING - 1;
    /** Unreachable hosts may use the whole timeout on every poll, so one slot is reserved for reachable ones. */
    private static final int MAX_UNREACHABLE = MAX_RUNNING - 1;
    /** Back-off after a fetch whose result could not be stored and which is therefore still due. */
    private static final Duration REST = Duration.ofSeconds(15);
    private static final Logger log = LoggerFactory.getLogger(GitPoller.class);

    private final Store store;
    private final GitAccess access;
    private final GitFetcher fetcher;
    private final Executor threads;
    private final InstantSource clock;
    private final GitMetrics metrics;
    private final Set<NamespaceName> running = ConcurrentHashMap.newKeySet();
    private final Map<NamespaceName, Instant> resting = new ConcurrentHashMap<>();

    /**
     * Creates the poller; nothing happens until {@link #round} is called.
     *
     * @param threads runs the fetches, so that a hanging repository blocks no other
     */
    public GitPoller(Store store, GitAccess access, GitFetcher fetcher, Executor threads, InstantSource clock,
            GitMetrics metrics) {
        this.store = store;
        this.access = access;
        this.fetcher = fetcher;
        this.threads = threads;
        this.clock = clock;
        this.metrics = metrics;
    }

    /** Starts the fetches that are due, longest waiting first. For the leader; call from one thread. */
    public void round() {
        Set<NamespaceName> busy = Set.copyOf(running);
        ReadView view = store.view();
        List<NamespaceName> following = GitMark.following(view);
        Map<NamespaceName, Fetch> last = observe(view, following);
        List<NamespaceName> due = following.stream()
                .filter(one -> !busy.contains(one) && !resting.containsKey(one) && isDue(view, one, last.get(one)))
                .sorted(Comparator.comparingLong(one -> last.containsKey(one) ? last.get(one).asOf() : 0)).toList();
        fillTurns(due, busy, one -> wasUnreachable(last.get(one)));
    }

    /** Updates the metrics and drops what is kept for former repositories. For a follower, in place of a round. */
    public void observe() {
        ReadView view = store.view();
        var _ = observe(view, GitMark.following(view));
    }

    private Map<NamespaceName, Fetch> observe(ReadView view, List<NamespaceName> following) {
        Map<NamespaceName, Fetch> last = new HashMap<>();
        following.forEach(namespace -> Fetch.find(view, namespace).ifPresent(fetch -> last.put(namespace, fetch)));
        metrics.show(following.size(), (int) last.values().stream().filter(fetch -> fetch.failure() != null).count());
        access.keepOnly(following);
        resting.values().removeIf(since -> hasPassed(REST, since));
        return last;
    }

    private void fillTurns(List<NamespaceName> due, Set<NamespaceName> busy, Predicate<NamespaceName> unreachable) {
        List<NamespaceName> turns = new ArrayList<>(busy);
        for (NamespaceName namespace : due) {
            if (turns.size() < MAX_RUNNING
                    && (!unreachable.test(namespace) || turns.stream().filter(unreachable).count() < MAX_UNREACHABLE)) {
                turns.add(namespace);
                begin(namespace);
            }
        }
    }

    private static boolean wasUnreachable(@Nullable Fetch last) {
        return last != null && last.failure() != null && last.failure().cause() == Fetch.Cause.UNREACHABLE;
    }

    private boolean isDue(ReadView view, NamespaceName namespace, @Nullable Fetch last) {
        return last == null || last.waitsForUpgrade() || last.isOutdated(view, namespace)
                || hasPassed(GitSource.get(view, namespace).settings().pollInterval(), last.at());
    }

    /** A timestamp far in the future comes from a wrong clock and is not waited for. */
    private boolean hasPassed(Duration pause, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(pause) >= 0;
    }

    private void begin(NamespaceName namespace) {
        running.add(namespace);
        threads.execute(() -> {
            try {
                fetcher.fetch(namespace, null);
            } catch (ConfigException e) {
                log.debug("Namespace {} was not fetched: {}", namespace, e.getMessage());
            } catch (UpgradeInProgressException e) {
                resting.put(namespace, clock.instant());
            } catch (RuntimeException e) {
                // Top of the thread: nothing above handles this.
                resting.put(namespace, clock.instant());
                metrics.countFetch("failed");
                log.warn("The fetch of namespace {} has failed and is tried again", namespace, e);
            } finally {
                running.remove(namespace);
            }
        });
    }
}
