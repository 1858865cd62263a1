package dev.roster.server.rollout.analysis;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RequestReportResult;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Accepts reports of served requests, and gathers those of all members. Thread-safe; each query of the members blocks for at most two seconds. */
public final class ServedRequests {
    /** Limit (Canaries): How long a publication is watched. */
    public static final Duration WATCH_TIME = Duration.ofMinutes(5);

    private static final RequestReportResult WHILE_WATCHED = new RequestReportResult(Duration.ofSeconds(1));
    private static final RequestReportResult OTHERWISE = new RequestReportResult(Duration.ofSeconds(10));

    /** Limit (Canaries): Instances that a member asks to report every second; the others report every ten, and when failures rise. */
    private static final int MAX_FREQUENT = 1000;

    /** The services of one change whose evidence is gathered. */
    private static final int MAX_SERVICES = 100;

    private final RequestLog log = new RequestLog();
    private final Store store;
    private final RequestHistory history;
    private final BiPredicate<ReadView, ServiceKey> hasCanary;
    private final InstantSource clock;
    private final MemberQuery users;
    private final MemberQuery evidence;
    private final MemberQuery suspects;
    private long second;
    private int ofSecond;

    /** @param reachable whether a member is worth asking */
    public ServedRequests(Store store, RequestHistory history, BiPredicate<ReadView, ServiceKey> hasCanary, Peers peers,
            Predicate<String> reachable, InstantSource clock) {
        this.store = store;
        this.history = history;
        this.hasCanary = hasCanary;
        this.clock = clock;
        this.users = new MemberQuery("served-item-users", peers, reachable, (request, response) -> {
            Map<ServiceKey, Long> found = log.servicesOf(Change.read(request), ServedReport.item(request.text("item")),
                    clock.millis());
            response.count(found.size());
            found.forEach((service, age) -> MemberQuery.writeService(response, service).number(age));
        });
        this.evidence = new MemberQuery("served-requests", peers, reachable, (request, response) -> {
            for (int left = request.count("questions"); left > 0; left--) {
                Evidence found = log.of(Change.read(request), MemberQuery.readService(request), clock.millis());
                found.candidate().write(response);
                found.baseline().write(response);
            }
        });
        this.suspects = new MemberQuery("served-suspects", peers, reachable, (_, response) -> {
            ConfigView items = new ConfigView(store.view());
            List<Change.Published> found = log.suspects(clock.millis(),
                    one -> items.findLast(one.item()).filter(last -> last.version() == one.version() && isRecent(last))
                            .isPresent());
            response.count(found.size());
            found.forEach(one -> one.write(response));
        });
    }

    /**
     * The evidence of a change.
     *
     * @param unheard members that did not respond, whose reports are missing
     */
    public record Gathered(Map<ServiceKey, Evidence> services, List<String> unheard) {}

    /** Counts the requests that an instance of a service has served. Those of a lane are ignored. */
    public RequestReportResult report(Caller caller, ServiceKey service, RequestReportRequest request) {
        caller.require(Role.APPLICATION, service.place());
        ServedReport report = ServedReport.of(caller, request);
        if (service.isLanes()) {
            return OTHERWISE;
        }
        ReadView view = store.view();
        ConfigView items = new ConfigView(view);
        boolean watched = hasCanary.test(view, service) || report.cohort().items().keySet().stream()
                .anyMatch(item -> items.grayVersion(item).isPresent()
                        || (report.cohort().changed().contains(item)
                                && items.findLast(item).filter(this::isRecent).isPresent()));
        log.add(caller.name(), service, report, clock.millis(), watched);
        history.served(service, report, report.counts().errors() + report.counts().timeouts() > 0
                && log.isUntried(service, report.cohort(), clock.millis()));
        return isWithinRate() && (watched || Onset.of(report.counts(), clock.instant()) != null)
                ? WHILE_WATCHED
                : OTHERWISE;
    }

    private synchronized boolean isWithinRate() {
        long now = clock.instant().getEpochSecond();
        ofSecond = now == second ? ofSecond + 1 : 1;
        second = now;
        return ofSecond <= MAX_FREQUENT;
    }

    private boolean isRecent(ReleaseEntry version) {
        return clock.instant().isBefore(version.publishedAt().plus(WATCH_TIME));
    }

    /** Returns the evidence of each canary, in order. */
    public List<Evidence> ofCanaries(List<Change.Code> canaries) {
        return ask(canaries.stream().map(one -> Map.<Change, ServiceKey>entry(one, one.service())).toList()).values();
    }

    /** Returns the evidence of a change of an item, in each service that has received it. */
    public Gathered ofItem(Change change, ItemKey item) {
        List<ServiceKey> services = users.ask(request -> {
            change.write(request);
            request.text(item.toString());
        }, response -> Traffic.list(response,
                () -> Map.entry(MemberQuery.readService(response), response.number("age"))))
                .values().stream().flatMap(List::stream).sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey)
                .distinct().limit(MAX_SERVICES).toList();
        if (services.isEmpty()) {
            return new Gathered(Map.of(), List.of());
        }
        MemberQuery.Responses<Evidence> all = ask(services.stream().map(one -> Map.entry(change, one)).toList());
        Map<ServiceKey, Evidence> byService = new TreeMap<>(Comparator.comparing(ServiceKey::toString));
        IntStream.range(0, services.size()).forEach(i -> byService.put(services.get(i), all.values().get(i)));
        return new Gathered(byService, all.unheard());
    }

    private MemberQuery.Responses<Evidence> ask(List<Map.Entry<Change, ServiceKey>> questions) {
        MemberQuery.Responses<List<Evidence>> members = evidence.ask(request -> {
            request.count(questions.size());
            questions.forEach(one -> {
                one.getKey().write(request);
                MemberQuery.writeService(request, one.getValue());
            });
        }, response -> questions.stream().map(_ -> new Evidence(Traffic.read(response), Traffic.read(response)))
                .toList());
        return new MemberQuery.Responses<>(IntStream.range(0, questions.size())
                .mapToObj(i -> members.values().stream().map(all -> all.get(i)).reduce(Evidence.NONE, Evidence::plus))
                .toList(), members.unheard());
    }

    /** Returns the items that the instances of a service have reported. */
    public Set<ItemKey> itemsOf(ServiceKey service) {
        return history.uses(service).items();
    }

    /** Returns the recent publications after which a member has just seen failures. */
    public List<Change.Published> suspects() {
        return suspects.ask(_ -> {}, response -> Traffic.list(response, () -> Change.read(response))).values().stream()
                .flatMap(List::stream).map(Change.Published.class::cast).distinct().toList();
    }

    /** Frees what is no longer needed. Call every few seconds on each member. */
    public void expire() {
        log.expire(clock.millis());
    }
}
