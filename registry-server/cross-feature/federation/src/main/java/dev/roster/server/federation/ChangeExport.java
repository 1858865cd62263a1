package dev.roster.server.federation;

import dev.roster.api.federation.FollowPosition;
import dev.roster.api.federation.FollowRequest;
import dev.roster.api.federation.FollowedChanges;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChanges;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves changes to the data centers that follow this one, by long polling. Read-only and thread-safe. */
public final class ChangeExport {
    /** A snapshot cursor: the index among the requested namespaces, and the last key or name sent. */
    private static final Pattern AFTER = Pattern.compile("(\\d{1,3})/(.{0,400})");

    private static final Duration MAX_LAG = Duration.ofDays(36_500);
    private static final int ITEMS_AT_ONCE = 2000;

    private final Store store;
    private final Topology topology;
    private final Supplier<@Nullable String> cluster;
    private final Reauthorization reauthorization;
    private final LastContacts contacts;
    private final Duration patience;

    /**
     * Creates the export.
     *
     * @param cluster supplies the id of this cluster, null until there is one
     * @param patience how long a request waits for a change
     */
    public ChangeExport(Store store, Topology topology, Supplier<@Nullable String> cluster,
            Reauthorization reauthorization, LastContacts contacts, Duration patience) {
        this.store = store;
        this.topology = topology;
        this.cluster = cluster;
        this.reauthorization = reauthorization;
        this.contacts = contacts;
        this.patience = patience;
    }

    /** @param history changes with the follower's read access, which forces a new snapshot */
    private record Question(String name, String history, List<NamespaceName> services, List<NamespaceName> configs,
            List<String> refused) {}

    /**
     * Returns the changes since a follower's position, or starts a snapshot if they are unavailable.
     *
     * @throws InvalidArgumentException also if the settings do not name the follower with this caller
     */
    public FollowedChanges answer(Caller caller, FollowRequest request) {
        Map<String, AccessScope> refused = new TreeMap<>();
        List<NamespaceName> services = readable(caller, "services", request.services(), Kind.SERVICES, refused);
        List<NamespaceName> configs = readable(caller, "configs", request.configs(), Kind.ITEMS, refused);
        // A follower must learn that it has lost all access, or it would keep its failover instances forever.
        boolean named = request.follower() != null
                && caller.name().equals(topology.followers().get(request.follower()));
        if (services.isEmpty() && configs.isEmpty() && (refused.isEmpty() || !named)) {
            refused.values().forEach(place -> caller.require(Role.READER, place));
            throw new InvalidArgumentException("services", "no namespace", "a namespace in services or configs");
        }
        Partner follower = follower(caller, request.follower());
        Duration lag = request.lag();
        if (lag != null && (lag.isNegative() || lag.compareTo(MAX_LAG) > 0)) {
            throw new InvalidArgumentException("lag", lag, "0 to 100 years, as an ISO 8601 duration");
        }
        FollowPosition from = request.position();
        if (from != null && from.revision() < 0) {
            throw new InvalidArgumentException("position.revision", from.revision(), "a revision, 0 or more");
        }
        // A partitioned member must not report that nothing has changed.
        ReadView present = Outcome.await(store.linearizableView());
        contacts.heard(follower, lag, List.copyOf(refused.keySet()));
        Question question = new Question(Objects.requireNonNull(topology.name()),
                Objects.requireNonNull(cluster.get()) + (refused.isEmpty() ? "" : " without " + refused.keySet()),
                services, configs, List.copyOf(refused.keySet()));
        FollowedChanges answer = Optional.ofNullable(from)
                .filter(known -> question.history.equals(known.history())
                        && known.revision() <= present.revision().value())
                .flatMap(known -> goOn(question, known, present))
                .orElseGet(() -> snapshot(question, store.view(), "0/"));
        reauthorization.check(caller);
        return answer;
    }

    /** Filters by read access, so that one denied namespace does not block the others. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<NamespaceName> readable(Caller caller, String field, @Nullable List<String> names, Kind kind,
            Map<String, AccessScope> refused) {
        if (names == null) {
            return List.of();
        }
        if (names.size() > Topology.MAX_NAMESPACES || names.stream().anyMatch(Objects::isNull)) {
            throw new InvalidArgumentException(field, names.size() + " entries",
                    "at most " + Topology.MAX_NAMESPACES + " names of namespaces");
        }
        List<NamespaceName> namespaces = new ArrayList<>();
        for (NamespaceName namespace : names.stream().distinct().map(NamespaceName::new).toList()) {
            AccessScope place = AccessScope.every(kind, namespace);
            if (caller.may(Role.READER, place)) {
                namespaces.add(namespace);
            } else {
                refused.put(field + "/" + namespace, place);
            }
        }
        return namespaces;
    }

    /** Checks the follower's identity; otherwise any reader could make a broken link look healthy. */
    private Partner follower(Caller caller, @Nullable String name) {
        String user = name == null ? null : topology.followers().get(name);
        if (name == null || user == null || !(user.equals(caller.name()) || caller.name().equals(Caller.ANONYMOUS))) {
            throw new InvalidArgumentException("follower", name,
                    "a data center that is named here by roster.federation.followers.<name>=" + caller.name());
        }
        return Partner.follower(name);
    }

    private Optional<FollowedChanges> goOn(Question question, FollowPosition from, ReadView present) {
        Revision revision = new Revision(from.revision());
        try {
            return from.after() == null
                    ? changes(question, revision, present.revision())
                    : Optional.of(snapshot(question, PastSecrets.viewAt(store, revision), from.after()));
        } catch (RevisionCompactedException e) {
            return Optional.empty();
        }
    }

    private Optional<FollowedChanges> changes(Question question, Revision after, Revision present) {
        List<KeyRange> ranges = Stream.concat(question.services.stream().map(RegistryChanges::range),
                question.configs.stream().map(ConfigChanges::range)).toList();
        ExportPage page = new ExportPage(question.name, question.refused);
        if (ranges.isEmpty()) {
            pause();
            return Optional
                    .of(page.changes(new FollowPosition(question.history, present.value(), null), true, Duration.ZERO));
        }
        Semaphore changed = new Semaphore(0);
        try (ChangeCursor cursor = store.cursor(ranges, after, changed::release)) {
            Revision end = present;
            Duration waited = Duration.ZERO;
            boolean more = read(cursor, end, page);
            if (page.isEmpty()) {
                long begin = contacts.nanoTime();
                await(cursor, changed, more, page, begin);
                waited = Duration.ofNanos(contacts.nanoTime() - begin);
                end = Outcome.await(store.linearizableView()).revision();
                read(cursor, end, page);
            }
            Revision told = cursor.position();
            return page.isTooLarge()
                    ? Optional.empty()
                    : Optional.of(page.changes(new FollowPosition(question.history, told.value(), null),
                            !end.isAfter(told), waited));
        }
    }

    /** Delays the response, because even a follower without access polls again at once. */
    private void pause() {
        try {
            Thread.sleep(patience);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void await(ChangeCursor cursor, Semaphore changed, boolean unread, ExportPage page, long begin) {
        try {
            boolean more = unread;
            long left = patience.toNanos();
            while (page.isEmpty() && left > 0 && (more || changed.tryAcquire(left, TimeUnit.NANOSECONDS))) {
                more = read(cursor, store.view().revision(), page);
                left = patience.toNanos() - (contacts.nanoTime() - begin);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads whole revisions until the page is full; returns whether more remain that will trigger no wake-up. */
    private boolean read(ChangeCursor cursor, Revision end, ExportPage page) {
        while (!page.isFull()) {
            boolean more = cursor.read(end.value(), (_, events) -> {
                events.stream().takeWhile(_ -> !page.isTooLarge()).forEach(event -> page.add(event, store.view()));
                return !page.isFull();
            });
            if (!end.isAfter(cursor.position())) {
                return more;
            }
        }
        return true;
    }

    private static FollowedChanges snapshot(Question question, ReadView view, String after) {
        Matcher place = AFTER.matcher(after);
        if (!place.matches()) {
            throw new InvalidArgumentException("position.after", after, "the value from the previous response");
        }
        ExportPage page = new ExportPage(question.name, question.refused);
        int services = question.services.size();
        String next = null;
        String behind = place.group(2);
        for (int i = Integer.parseInt(place.group(1)); next == null && i < services + question.configs.size(); i++) {
            String last = i < services
                    ? instances(view, question.services.get(i), behind, page)
                    : items(view, question.configs.get(i - services), behind, page);
            next = page.isFull() ? i + "/" + last : null;
            behind = "";
        }
        return page.partOfSnapshot(new FollowPosition(question.history, view.revision().value(), next));
    }

    /** Adds instances until the page is full, and returns the last key. */
    private static String instances(ReadView view, NamespaceName namespace, String behind, ExportPage page) {
        KeyRange all = RegistryChanges.range(namespace);
        KeyRange rest = behind.isEmpty() ? all : all.after(Key.of(behind));
        StringBuilder last = new StringBuilder();
        if (!rest.isEmpty()) {
            view.scan(rest, stored -> {
                page.add(new KeyEvent(stored.key(), stored, null), view);
                if (page.isFull()) {
                    last.append(stored.key().utf8());
                }
                return !page.isFull();
            });
        }
        return last.toString();
    }

    /** Adds items until the page is full, which one batch always achieves, and returns the last name. */
    private static String items(ReadView view, NamespaceName namespace, String behind, ExportPage page) {
        ConfigView config = new ConfigView(view);
        for (ConfigView.ItemPage.Entry entry : config
                .items(namespace, "", behind.isEmpty() ? null : new ItemName(behind), _ -> true, ITEMS_AT_ONCE)
                .items()) {
            page.add(entry.item(), config.getRelease(entry.item()));
            if (page.isFull()) {
                return entry.item().name().value();
            }
        }
        return "";
    }
}
