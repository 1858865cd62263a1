package dev.roster.server.rollout.analysis;

import dev.roster.api.overview.RequestCharts;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ItemKey;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last 24 hours of every service's requests, in the memory of every member. Members send each other what is reported to
 * them, and one that starts copies the past from the others. Thread-safe.
 */
public final class RequestHistory implements NamespaceMemory {
    /**
     * Limit (Canaries): Memory of a member for 24 hours of requests, which is enough for 10,000 services of two
     * instances; or a sixteenth of the heap, if that is less.
     */
    private static final int MAX_BYTES = 72 * 1024 * 1024;
    /** When memory is short, services that have not reported for so long make room. They have no error rate any more. */
    private static final Duration SILENT = Duration.ofMinutes(5);

    /** Longer than the time between two reports of an instance that serves requests. */
    private static final Duration SERVING = Duration.ofSeconds(12);

    private static final int MAX_UNSENT = 5000;
    private static final int BATCHES_PER_MESSAGE = 200;
    private static final int COPIES_PER_MESSAGE = 50;
    private static final int MAX_COPIES = 2;
    private static final Logger log = LoggerFactory.getLogger(RequestHistory.class);
    private static final Duration COPYING = Duration.ofMinutes(10);
    private static final Comparator<ServiceKey> ORDER = Comparator.comparing(ServiceKey::namespace)
            .thenComparing(ServiceKey::name);

    private final NavigableMap<ServiceKey, ServiceRequests> services = new TreeMap<>(ORDER);
    private final Set<ServiceKey> failing = new HashSet<>();
    private final Map<ServiceKey, RequestBatch> unsent = new HashMap<>();
    private final FairLimit<NamespaceName> waiting = new FairLimit<>(MAX_UNSENT);
    private final FairLimit<NamespaceName> memory;
    private final long maxBytes;
    private final InstantSource clock;
    private final MemberQuery batches;
    private final MemberQuery pages;
    private final MemberQuery single;
    private Instant copyUntil;
    private int copies;
    private boolean full;

    /** What the instances of a service have reported to use within a day. */
    public record Uses(Set<ItemKey> items, Set<ServiceKey> services) {}

    /** Creates a history for a large heap. */
    public RequestHistory(Peers peers, Predicate<String> reachable, InstantSource clock) {
        this(peers, reachable, Long.MAX_VALUE, clock);
    }

    /**
     * Creates an empty history.
     *
     * @param reachable whether a member is worth calling
     * @param heap the maximum heap in bytes
     */
    public RequestHistory(Peers peers, Predicate<String> reachable, long heap, InstantSource clock) {
        this.maxBytes = Math.min(MAX_BYTES, heap / 16);
        this.memory = new FairLimit<>(maxBytes);
        this.clock = clock;
        this.copyUntil = clock.instant().plus(COPYING);
        this.batches = new MemberQuery("request-reports", peers, reachable, (request, _) -> receive(request));
        this.pages = new MemberQuery("request-pages", peers, reachable, this::writePage);
        this.single = new MemberQuery("request-chart", peers, reachable, this::writeOne);
    }

    synchronized void served(ServiceKey service, ServedReport report, boolean untried) {
        batch(service).serve(report, untried, clock.instant());
    }

    /** Counts the calls that an application has made to a service. */
    public synchronized void called(ServiceKey application, ServiceKey service, CallCounts counts) {
        batch(service).call(counts, clock.instant());
        batch(application).use(service.name().value());
        batch(application).callOf(service.name().value(), counts);
    }

    /** Counts the calls for which an application has found no instance of a service. */
    public synchronized void foundNoInstance(ServiceKey application, ServiceKey service, CallCounts counts) {
        batch(application).callOf(service.name().value(), counts);
    }

    /** Returns one that is never sent if there is no room. */
    private RequestBatch batch(ServiceKey service) {
        return unsent.containsKey(service) || (!service.isLanes() && waiting.tryTake(service.namespace(), 1))
                ? unsent.computeIfAbsent(service, _ -> new RequestBatch())
                : new RequestBatch();
    }

    /** Sends the new reports to all members, this one included. Call every second on each member. */
    public void send() {
        takeUnsent().stream().gather(Gatherers.windowFixed(BATCHES_PER_MESSAGE))
                .forEach(some -> batches.tell(request -> {
                    request.count(some.size());
                    some.forEach(one -> one.getValue().write(MemberQuery.writeService(request, one.getKey())));
                }));
    }

    private synchronized List<Map.Entry<ServiceKey, RequestBatch>> takeUnsent() {
        List<Map.Entry<ServiceKey, RequestBatch>> all = unsent.entrySet().stream().map(Map.Entry::copyOf).toList();
        all.forEach(one -> waiting.give(one.getKey().namespace(), 1));
        unsent.clear();
        return all;
    }

    private void receive(ValueReader message) {
        for (int left = message.count("services"); left > 0; left--) {
            update(MemberQuery.readService(message),
                    (service, hasRoom) -> service.add(RequestBatch.read(message), clock.millis(), hasRoom));
        }
    }

    private synchronized void update(ServiceKey key, BiConsumer<ServiceRequests, Boolean> change) {
        boolean hasRoom = memory.room(key.namespace()) > 0;
        ServiceRequests known = services.get(key);
        long before = known == null ? 0 : known.memoryBytes();
        ServiceRequests service = known == null ? new ServiceRequests() : known;
        change.accept(service, hasRoom);
        if (known != null || hasRoom) {
            services.put(key, service);
            memory.take(key.namespace(), service.memoryBytes() - before);
            if (service.rate(clock.millis()).filter(ErrorRate::isFailing).isPresent()) {
                failing.add(key);
            }
        } else if (!full) {
            full = true;
            log.warn(
                    "The request history is full. {} and further services get no chart, and no finding when their requests fail",
                    key);
        }
    }

    /** Frees what is old, and copies the past after a start. Call every few seconds on each member, from one thread. */
    public void maintain() {
        expire();
        if (clock.instant().isBefore(copyUntil) && copy()) {
            copyUntil = Instant.MIN;
        }
    }

    @Override
    public synchronized void forget(NamespaceName namespace) {
        services.entrySet().removeIf(one -> {
            boolean gone = one.getKey().namespace().equals(namespace);
            if (gone) {
                memory.give(namespace, one.getValue().memoryBytes());
            }
            return gone;
        });
        failing.removeIf(key -> key.namespace().equals(namespace));
    }

    private synchronized void expire() {
        long now = clock.millis();
        services.entrySet().removeIf(one -> {
            long before = one.getValue().memoryBytes();
            boolean gone = one.getValue().expire(now);
            memory.give(one.getKey().namespace(), before - (gone ? 0 : one.getValue().memoryBytes()));
            return gone;
        });
        if (isShort()) {
            dropSilent(now);
        }
        failing.removeIf(key -> rate(key).filter(ErrorRate::isFailing).isEmpty());
    }

    private boolean isShort() {
        return memory.total() > maxBytes - maxBytes / 16;
    }

    /** Names that never come back must not keep new services out for a day. The namespace with the most of them loses its oldest. */
    private void dropSilent(long now) {
        List<Map.Entry<ServiceKey, ServiceRequests>> silent = services.entrySet().stream()
                .filter(one -> now - one.getValue().lastReport() > SILENT.toMillis()).map(Map.Entry::copyOf)
                .sorted(Comparator.comparingLong(one -> one.getValue().lastReport()))
                .collect(Collectors.groupingBy(one -> one.getKey().namespace())).values().stream()
                .max(Comparator.comparingInt(List::size)).orElse(List.of());
        for (int i = 0; i < silent.size() && isShort(); i++) {
            services.remove(silent.get(i).getKey());
            memory.give(silent.get(i).getKey().namespace(), silent.get(i).getValue().memoryBytes());
        }
    }

    /** Returns whether it is done. One member's history is enough if the others keep not responding. */
    private boolean copy() {
        boolean complete = true;
        Optional<ServiceKey> next = Optional.empty();
        do {
            Optional<ServiceKey> after = next;
            MemberQuery.Responses<Optional<ServiceKey>> ends = pages.ask(request -> {
                request.flag(after.isPresent());
                after.ifPresent(key -> MemberQuery.writeService(request, key));
            }, this::readPage);
            if (ends.values().size() < 2) {
                return false;
            }
            complete &= ends.unheard().isEmpty();
            next = ends.values().stream().flatMap(Optional::stream).min(ORDER);
        } while (next.isPresent());
        return complete || ++copies >= MAX_COPIES;
    }

    private synchronized void writePage(ValueReader request, ValueWriter response) {
        List<Map.Entry<ServiceKey, ServiceRequests>> page = (request.flag("continues")
                ? services.tailMap(MemberQuery.readService(request), false)
                : services).entrySet().stream().limit(COPIES_PER_MESSAGE).toList();
        response.count(page.size());
        page.forEach(one -> one.getValue().write(MemberQuery.writeService(response, one.getKey())));
    }

    /** Returns the last service of the page. */
    private Optional<ServiceKey> readPage(ValueReader page) {
        ServiceKey key = null;
        for (int left = page.count("services"); left > 0; left--) {
            key = MemberQuery.readService(page);
            update(key, (service, hasRoom) -> service.merge(page, clock.millis(), hasRoom));
        }
        return Optional.ofNullable(key);
    }

    private synchronized void writeOne(ValueReader request, ValueWriter response) {
        services.getOrDefault(MemberQuery.readService(request), new ServiceRequests()).write(response);
    }

    /** Returns the charts of a service. Asks the other members for what this one has missed, for at most two seconds. */
    public RequestCharts charts(Caller caller, ServiceKey service) {
        caller.require(Role.READER, service.place());
        long now = clock.millis();
        ServiceRequests all = new ServiceRequests();
        single.ask(request -> MemberQuery.writeService(request, service), response -> {
            all.merge(response, now, false);
            return true;
        });
        return new RequestCharts(all.day.chart(now), all.hour.chart(now));
    }

    /** Returns the error rate of a service; empty if no request was reported for five minutes. Checks no access. */
    public synchronized Optional<ErrorRate> rate(ServiceKey service) {
        return Optional.ofNullable(services.get(service)).flatMap(one -> one.rate(clock.millis()));
    }

    /** Checks no access. */
    public synchronized RecentRequests recent(ServiceKey service) {
        ServiceRequests known = services.get(service);
        return known == null ? RecentRequests.NONE : known.recent(clock.millis());
    }

    /** Returns the namespaces in which requests fail. Checks no access. */
    public synchronized Set<NamespaceName> namespacesWithFailures() {
        return failing.stream().map(ServiceKey::namespace).collect(Collectors.toSet());
    }

    /** Returns whether an outage of a service has ended after a time. Checks no access. */
    public synchronized boolean hasRecoveredSince(ServiceKey service, Instant time) {
        return Optional.ofNullable(services.get(service)).filter(one -> one.hasRecoveredSince(time.toEpochMilli()))
                .isPresent();
    }

    /** Returns the services of a namespace whose requests fail. Checks no access. */
    public synchronized Map<ServiceKey, ErrorRate> failing(NamespaceName namespace) {
        Map<ServiceKey, ErrorRate> found = new TreeMap<>(ORDER);
        failing.stream().filter(key -> key.namespace().equals(namespace))
                .filter(key -> !isOneCallersWord(key))
                .forEach(key -> rate(key).filter(ErrorRate::isFailing).ifPresent(rate -> found.put(key, rate)));
        return found;
    }

    /** One caller does not make a service fail that is serving its requests. */
    private boolean isOneCallersWord(ServiceKey key) {
        long now = clock.millis();
        return Optional.ofNullable(services.get(key)).flatMap(one -> one.ownRate(now))
                .filter(own -> !own.isFailing() && own.lastReport().plus(SERVING).isAfter(clock.instant())).isPresent()
                && services.entrySet().stream().filter(one -> one.getKey().namespace().equals(key.namespace())
                        && one.getValue().callsTo(key.name(), now).filter(ErrorRate::isFailing).isPresent())
                        .count() < 2;
    }

    /** Checks no access. */
    public synchronized Uses uses(ServiceKey service) {
        List<String> names = Optional.ofNullable(services.get(service)).map(ServiceRequests::uses).orElse(List.of());
        return new Uses(
                names.stream().filter(name -> name.contains("/")).map(ServedReport::item).collect(Collectors.toSet()),
                names.stream().filter(name -> !name.contains("/"))
                        .map(name -> new ServiceKey(service.namespace(), new ServiceName(name)))
                        .filter(other -> !other.equals(service)).collect(Collectors.toSet()));
    }
}
