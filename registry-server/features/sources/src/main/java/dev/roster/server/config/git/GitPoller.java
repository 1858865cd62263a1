package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.GitMark;
import dev.roster.server.platform.Turns;
import dev.roster.server.platform.Turns.Turn;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts due fetches on the leader. If two members both believe they lead, that only wastes a fetch. */
public final class GitPoller {
    /** Leaves one slot for user requests. */
    private static final int MAX_RUNNING = GitAccess.MAX_WORKING - 1;
    /** Limit (Git): Polls that wait for one host at once. */
    private static final int MAX_OF_A_HOST = 16;
    /** Back-off after a fetch whose result could not be stored and which is therefore still due. */
    private static final Duration REST = Duration.ofSeconds(15);
    private static final Logger log = LoggerFactory.getLogger(GitPoller.class);

    private final Store store;
    private final GitAccess access;
    private final GitFetcher fetcher;
    private final Turns turns;
    private final InstantSource clock;
    private final GitMetrics metrics;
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
        this.turns = new Turns(MAX_RUNNING, MAX_OF_A_HOST, threads, clock);
        this.clock = clock;
        this.metrics = metrics;
    }

    /** Starts the fetches that are due, longest waiting first. For the leader; call from one thread. */
    public void round() {
        turns.round(() -> {
            ReadView view = store.view();
            List<NamespaceName> following = GitMark.following(view);
            Map<NamespaceName, Fetch> last = observe(view, following);
            return following.stream().filter(one -> !resting.containsKey(one) && isDue(view, one, last.get(one)))
                    .sorted(Comparator.comparingLong(one -> last.containsKey(one) ? last.get(one).asOf() : 0))
                    .map(one -> new Turn(one, GitSource.get(view, one).location().host(), () -> fetch(one))).toList();
        });
    }

    /** Updates the metrics and drops what is kept for former repositories. For a follower, in place of a round. */
    public void observe() {
        turns.clear();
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

    private boolean isDue(ReadView view, NamespaceName namespace, @Nullable Fetch last) {
        return last == null || last.waitsForUpgrade() || last.isOutdated(view, namespace)
                || hasPassed(GitSource.get(view, namespace).settings().pollInterval(), last.at());
    }

    /** A timestamp far in the future comes from a wrong clock and is not waited for. */
    private boolean hasPassed(Duration pause, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(pause) >= 0;
    }

    private void fetch(NamespaceName namespace) {
        try {
            fetcher.fetch(namespace, null);
        } catch (ConfigException e) {
            log.debug("Namespace {} was not fetched: {}", namespace, e.getMessage());
        } catch (UpgradeInProgressException e) {
            resting.put(namespace, clock.instant());
        } catch (RuntimeException e) {
            resting.put(namespace, clock.instant());
            metrics.countFetch("failed");
            log.warn("The fetch of namespace {} has failed and is tried again", namespace, e);
        }
    }
}
