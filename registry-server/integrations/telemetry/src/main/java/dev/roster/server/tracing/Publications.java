package dev.roster.server.tracing;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.NewVersion;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryObserver;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recent publications in the local replica, each with its readers on this member. Thread-safe. */
public final class Publications implements DeliveryObserver {
    /** How long the readers of a publication are tracked. */
    static final Duration FOLLOWED = Duration.ofMinutes(15);
    /** An application whose first report comes later than this started with the version, so it is not a delivery. */
    static final Duration NEWCOMERS = Duration.ofSeconds(30);
    /** Maximum number of tracked versions; beyond it, the oldest publication is dropped. */
    private static final int MAX_VERSIONS = 5_000;

    private record Version(ItemKey item, long number) {
        static Version of(NewVersion made) {
            return new Version(made.item(), made.entry().version());
        }
    }

    private record Followed(List<NewVersion> versions, Readers readers) {}

    private final Store store;
    private final InstantSource clock;
    private final Instant started;
    private final LinkedHashMap<Long, Followed> byRevision = new LinkedHashMap<>();
    private final Map<Version, Readers> byVersion = new HashMap<>();
    private Revision position = Revision.ZERO;

    /** Creates the tracker; earlier publications are ignored. */
    public Publications(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.started = clock.instant();
    }

    @Override
    public synchronized void sent(long revision) {
        find(revision).ifPresent(followed -> followed.readers().sent(clock.instant()));
    }

    @Override
    public synchronized void reported(ClientReport report, ItemReport item, boolean known) {
        if (item.errors().isEmpty() && item.applied() != item.fetched()) {
            return;
        }
        Version version = new Version(new ItemKey(report.namespace(), item.item()), item.fetched());
        if (!byVersion.containsKey(version)) {
            catchUp();
        }
        Readers readers = byVersion.get(version);
        Instant now = clock.instant();
        if (readers != null && (known || now.isBefore(readers.arrived().plus(NEWCOMERS)))) {
            readers.add(new Readers.Reader(report.client().value(), report.application(), item.item().value(),
                    item.fetched(), item.errors().size(), now));
        }
    }

    /** Returns the versions that a revision created; none if it is not a tracked publication. */
    synchronized List<NewVersion> versions(long revision) {
        return find(revision).map(Followed::versions).orElse(List.of());
    }

    /** Takes up to {@code most} finished waves of readers; with {@code anyway}, also unfinished ones. */
    synchronized List<Readers.Wave> takeWaves(int most, boolean anyway) {
        catchUp();
        Instant now = clock.instant();
        List<Readers.Wave> waves = new ArrayList<>();
        for (Iterator<Followed> all = byRevision.values().iterator(); all.hasNext() && waves.size() < most;) {
            Followed one = all.next();
            boolean over = now.isAfter(one.readers().arrived().plus(FOLLOWED));
            one.readers().take(now, anyway || over).ifPresent(waves::add);
            if (over) {
                all.remove();
                forget(one);
            }
        }
        return waves;
    }

    private Optional<Followed> find(long revision) {
        if (revision > position.value()) {
            catchUp();
        }
        return Optional.ofNullable(byRevision.get(revision));
    }

    private void catchUp() {
        Revision target = store.view().revision();
        while (target.isAfter(position)) {
            try (ChangeCursor cursor = store.cursor(List.of(NewVersion.range()), position, () -> {})) {
                cursor.read(target.value(), this::follow);
                position = cursor.position();
            } catch (RevisionCompactedException e) {
                position = e.oldest().isAfter(position) ? e.oldest() : target;
            }
        }
    }

    /** Skips old versions, which a log replay or a restore brings. */
    private boolean follow(Revision revision, List<KeyEvent> events) {
        Instant now = clock.instant();
        List<NewVersion> versions = events.stream().flatMap(event -> NewVersion.decode(event).stream())
                .filter(made -> !made.entry().publishedAt().isBefore(started)
                        && made.entry().publishedAt().plus(FOLLOWED).isAfter(now))
                .limit(MAX_VERSIONS).toList();
        if (!versions.isEmpty()) {
            Readers readers = new Readers(revision.value(), now);
            byRevision.put(revision.value(), new Followed(versions, readers));
            versions.forEach(made -> byVersion.put(Version.of(made), readers));
            while (byVersion.size() > MAX_VERSIONS || byRevision.size() > MAX_VERSIONS) {
                forget(byRevision.pollFirstEntry().getValue());
            }
        }
        return true;
    }

    private void forget(Followed followed) {
        followed.versions().forEach(made -> byVersion.remove(Version.of(made), followed.readers()));
    }
}
