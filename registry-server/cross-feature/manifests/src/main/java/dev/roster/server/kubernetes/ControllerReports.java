package dev.roster.server.kubernetes;

import dev.roster.api.kubernetes.ControllerListing;
import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.kubernetes.ControllerStatus;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the last report of each controller, and notices when reports stop. Thread-safe; writes block on the store. */
public final class ControllerReports implements MeterBinder {

    /** Limit (Kubernetes): Time without a report after which a controller is shown as not reporting. */
    static final Duration SILENT_AFTER = Duration.ofSeconds(45);
    /** Limit (Kubernetes): Controllers that report to one namespace. */
    static final int MAX_PER_NAMESPACE = 32;
    /** Limit (Kubernetes): Controller reports in all namespaces. */
    static final int MAX_REPORTS = 512;

    private static final Logger log = LoggerFactory.getLogger(ControllerReports.class);
    private static final String PREFIX = "kubernetes-controllers/";
    private static final NameForm CLUSTER = NameForm.ofLowerCase("-", 63);

    private final Store store;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** @param random generates the ids of leases */
    public ControllerReports(Store store, InstantSource clock, RandomGenerator random) {
        this.store = store;
        this.clock = clock;
        this.random = random;
    }

    /** Replaces the report of a cluster's controller. Writes only if it differs, or if the controller was silent. */
    public void report(Caller caller, NamespaceName namespace, String cluster, ControllerReport sent) {
        caller.require(Role.APPLICATION, AccessScope.every(Kind.SERVICES, namespace));
        Key key = key(namespace, cluster);
        ControllerReport report = ReportValidator.validate(sent);
        ReadView view = Outcome.await(store.linearizableView());
        Optional<Value> before = view.find(key).map(KeyValue::value);
        if (before.isEmpty() && (view.count(range(namespace)) >= MAX_PER_NAMESPACE
                || (view.count(KeyRange.prefix(PREFIX)) >= MAX_REPORTS && !evictLongestSilent(view)))) {
            throw new InvalidArgumentException("cluster", cluster, "at most " + MAX_PER_NAMESPACE
                    + " controllers in a namespace and " + MAX_REPORTS + " in all; remove a retired one first");
        }
        if (before.map(StoredReport::read).filter(stored -> supersedes(stored, report)).isPresent()) {
            return;
        }
        LeaseId lease = before.map(value -> StoredReport.read(value).lease())
                .filter(id -> Outcome.await(store.keepAlive(List.of(id))).isEmpty())
                .orElseGet(() -> Outcome.await(store.grant(SILENT_AFTER, random::nextLong)).id());
        Value after = new StoredReport(lease, null, caller.name(), report).write();
        if (!before.equals(Optional.of(after))) {
            Outcome.await(store.commit(Txn.of(new PutKey(key, after).withoutPrevious())));
        }
    }

    /** Reports outlive their controller and their namespace. Returns false if all controllers still report. */
    private boolean evictLongestSilent(ReadView view) {
        return view.read(KeyRange.prefix(PREFIX), MAX_REPORTS).keys().stream()
                .filter(entry -> StoredReport.read(entry.value()).silentSince() != null)
                .min(Comparator.comparingLong(entry -> entry.modified().value()))
                .map(entry -> Outcome
                        .await(store.commit(Txn.when(List.of(Compare.modifiedAt(entry.key(), entry.modified())),
                                new DeleteKeys(entry.key()).withoutPrevious())))
                        .succeeded())
                .orElse(false);
    }

    /** A replica that is cut off from its cluster cannot know that another one has taken over, and keeps reporting. */
    private boolean supersedes(StoredReport stored, ControllerReport sent) {
        return sent.kubernetesUnreachableSince() != null && !stored.report().replica().equals(sent.replica())
                && store.findLease(stored.lease()).isPresent();
    }

    /** Lists the controllers of a namespace from the local replica. */
    public ControllerListing list(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return new ControllerListing(store.view().read(range(namespace), MAX_REPORTS).keys().stream()
                .map(entry -> status(caller, namespace, entry)).toList());
    }

    /** Problems can name any service or item, so only readers of the whole namespace get them. */
    private static ControllerStatus status(Caller caller, NamespaceName namespace, KeyValue entry) {
        StoredReport stored = StoredReport.read(entry.value());
        ControllerReport report = stored.report();
        return new ControllerStatus(cluster(entry), stored.reportedBy(), stored.silentSince(),
                new ControllerReport(report.replica(), report.version(), report.kubernetesUnreachableSince(),
                        caller.may(Role.READER, AccessScope.of(namespace)) ? report.problems() : List.of(),
                        report.rollouts().stream()
                                .filter(one -> caller.may(Role.READER,
                                        AccessScope.of(Kind.ITEMS, namespace, one.item())))
                                .toList()));
    }

    /** Removes the report of a retired controller, if there is one. Its instances stay. */
    public void remove(Caller caller, NamespaceName namespace, String cluster) {
        caller.require(Role.EDITOR, AccessScope.of(namespace));
        Outcome.await(store.commit(Txn.of(new DeleteKeys(key(namespace, cluster)).withoutPrevious())));
    }

    /** Marks the controllers whose lease has expired. The leader calls it every few seconds. */
    public void markSilent() {
        for (KeyValue entry : store.view().read(KeyRange.prefix(PREFIX), Integer.MAX_VALUE).keys()) {
            StoredReport stored = StoredReport.read(entry.value());
            if (stored.silentSince() == null && store.findLease(stored.lease()).isEmpty()) {
                Instant since = clock.instant().minus(SILENT_AFTER);
                Value marked = new StoredReport(stored.lease(), since, stored.reportedBy(), stored.report()).write();
                if (Outcome.await(store.commit(Txn.when(List.of(Compare.modifiedAt(entry.key(), entry.modified())),
                        new PutKey(entry.key(), marked).withoutPrevious()))).succeeded()) {
                    log.warn("The Kubernetes controller {} has not reported since {}",
                            entry.key().utf8().substring(PREFIX.length()), since);
                }
            }
        }
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        for (State state : State.values()) {
            Gauge.builder("roster.kubernetes.controllers", () -> count(state))
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .description("Kubernetes controllers by their last reports: healthy, failing or silent")
                    .register(meters);
        }
    }

    /** A controller that has moved to another namespace leaves a silent report behind, which does not count. */
    private long count(State state) {
        return store.view().read(KeyRange.prefix(PREFIX), Integer.MAX_VALUE).keys().stream()
                .map(entry -> Map.entry(cluster(entry), StoredReport.read(entry.value())))
                .collect(Collectors.toMap(entry -> List.of(entry.getKey(), entry.getValue().reportedBy()),
                        entry -> State.of(entry.getValue()), BinaryOperator.maxBy(Comparator.<State>naturalOrder())))
                .values().stream().filter(state::equals).count();
    }

    /** Of a controller's reports in several namespaces, the state that is listed last counts. */
    private enum State {
        SILENT, HEALTHY, FAILING;

        static State of(StoredReport stored) {
            if (stored.silentSince() != null) {
                return SILENT;
            }
            ControllerReport report = stored.report();
            return report.problems().isEmpty() && report.kubernetesUnreachableSince() == null ? HEALTHY : FAILING;
        }
    }

    private static String cluster(KeyValue entry) {
        String key = entry.key().utf8();
        return key.substring(key.lastIndexOf('/') + 1);
    }

    private static KeyRange range(NamespaceName namespace) {
        return KeyRange.prefix(PREFIX + namespace + '/');
    }

    private static Key key(NamespaceName namespace, String cluster) {
        if (!CLUSTER.accepts(cluster)) {
            throw new InvalidArgumentException("cluster", cluster,
                    "1 to 63 lower-case letters, digits and hyphens, beginning and ending with a letter or a digit");
        }
        return Key.of(PREFIX + namespace + '/' + cluster);
    }
}
