package dev.roster.server.federation;

import dev.roster.api.federation.DataCenterLink;
import dev.roster.api.federation.DataCenterLink.State;
import dev.roster.server.federation.FederationRecords.LinkState;
import dev.roster.server.federation.LastContacts.Contact;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the state of links. The leader stores when one breaks or recovers, so that the time survives restarts. Call
 * {@link #round} and {@link #listen} from one thread; the rest is thread-safe.
 */
public final class LinkWatch {
    /** Silence up to one long poll plus the exchange between members does not count as lag. */
    private static final Duration USUAL_SILENCE = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(LinkWatch.class);

    private static final int DROPPED_AT_ONCE = 1024;

    private final Store store;
    private final Topology topology;
    private final LastContacts contacts;
    private final InstantSource clock;
    private final Map<Partner, Long> writtenAt = new HashMap<>();
    private volatile @Nullable Long begin;

    public LinkWatch(Store store, Topology topology, LastContacts contacts, InstantSource clock) {
        this.store = store;
        this.topology = topology;
        this.contacts = contacts;
        this.clock = clock;
    }

    /** Returns whether links are configured, or earlier settings have left something to remove. */
    public boolean isInUse() {
        ReadView view = store.view();
        return !topology.partners().isEmpty()
                || Stream.of(FederationKeys.links(), FederationKeys.copies(), FederationKeys.failovers())
                        .anyMatch(range -> !view.read(range, 1).keys().isEmpty());
    }

    /** Collects the contacts of the other members. For a follower, every second once it is serving. */
    public void listen() {
        if (!topology.partners().isEmpty()) {
            begin = Objects.requireNonNullElseGet(begin, contacts::nanoTime);
            contacts.askMembers();
        }
    }

    /** Listens, and then stores what has changed. For the leader. */
    public void round() {
        listen();
        topology.partners().forEach(this::note);
        dropWhatIsNotConfigured();
    }

    private void note(Partner partner) {
        ReadView view = store.view();
        LinkState before = LinkState.find(view, partner).orElse(null);
        boolean wasBroken = before != null && before.broken();
        Duration silence = silence(partner);
        String problem = contacts.problem(partner);
        if (silence.compareTo(topology.brokenAfter()) < 0) {
            if (contacts.last(partner).isPresent() && (before == null || wasBroken)
                    && write(view, partner, new LinkState(false, now(), null))) {
                log.info("The link {} works{}", partner,
                        before == null ? "" : " again; it was broken since " + before.since());
            }
        } else if (before == null || !wasBroken) {
            Instant since = now().minusMillis(silence.toMillis());
            if (write(view, partner, new LinkState(true, since, problem))) {
                log.warn("The link {} is broken since {}: {}", partner, since,
                        Objects.requireNonNullElse(problem, "nothing was heard of it"));
            }
        } else if (problem != null && !problem.equals(before.problem()) && mayWriteAgain(partner)) {
            write(view, partner, new LinkState(true, before.since(), problem));
        }
    }

    private boolean mayWriteAgain(Partner partner) {
        Long last = writtenAt.get(partner);
        return last == null || contacts.nanoTime() - last >= topology.brokenAfter().toNanos();
    }

    private boolean write(ReadView view, Partner partner, LinkState state) {
        Key key = FederationKeys.link(partner);
        writtenAt.put(partner, contacts.nanoTime());
        return Outcome
                .await(store.commit(
                        Txn.when(List.of(Compare.unchanged(view, key)), new PutKey(key, state.toValue()))))
                .succeeded();
    }

    private void dropWhatIsNotConfigured() {
        ReadView view = store.view();
        Set<Key> links = topology.partners().stream().map(FederationKeys::link).collect(Collectors.toSet());
        view.read(FederationKeys.links(), Integer.MAX_VALUE).keys().stream().map(KeyValue::key)
                .filter(key -> !links.contains(key)).forEach(key -> drop(view, key, KeyRange.of(key)));
        List<KeyValue> next = view.read(FederationKeys.copies(), 1).keys();
        while (!next.isEmpty()) {
            String name = FederationKeys.datacenter(next.getFirst().key());
            KeyRange copies = FederationKeys.copies(name);
            if (!links.contains(FederationKeys.link(Partner.followed(name)))) {
                log.info("Data center {} is not followed any more: its copies are dropped", name);
                dropCopies(name);
            }
            next = view.read(new KeyRange(Objects.requireNonNull(copies.to()), FederationKeys.copies().to()), 1).keys();
        }
    }

    /**
     * Other writes wait for a deletion, so it goes in steps. The position is first: a link that comes back meanwhile then
     * starts over, and its new position ends this. Instances go before the tags and metadata that they refer to.
     */
    private void dropCopies(String name) {
        Key position = FederationKeys.position(name);
        if (drop(store.view(), position, KeyRange.of(position))
                && dropInSteps(position, FederationKeys.instances(name))) {
            dropInSteps(position, FederationKeys.copies(name));
        }
    }

    /** Returns false if the link has come back. */
    private boolean dropInSteps(Key position, KeyRange range) {
        KeyRange left = range;
        while (true) {
            ReadView view = store.view();
            List<KeyValue> step = view.read(left, DROPPED_AT_ONCE).keys();
            if (step.isEmpty()) {
                return true;
            }
            KeyRange rest = left.after(step.getLast().key());
            if (view.find(position).isPresent() || !drop(view, position, new KeyRange(left.from(), rest.from()))) {
                return false;
            }
            left = rest;
        }
    }

    private boolean drop(ReadView view, Key guard, KeyRange range) {
        return Outcome.await(store.commit(
                Txn.when(List.of(Compare.unchanged(view, guard)), new DeleteKeys(range).withoutPrevious())))
                .succeeded();
    }

    /** Returns the state of a link. A long silence counts as broken even if no leader has stored that. */
    DataCenterLink link(Partner partner) {
        LinkState stored = LinkState.find(store.view(), partner).orElse(null);
        Contact last = contacts.last(partner).orElse(null);
        Duration silence = silence(partner);
        Duration lag = last == null ? null : last.lag();
        boolean isLong = silence.compareTo(topology.brokenAfter()) >= 0;
        if (stored != null && stored.broken() && (isLong || last == null)) {
            // This member may have started after the link broke.
            Duration known = Duration.between(stored.since(), now());
            return broken(partner, stored.since(), last == null && known.compareTo(silence) > 0 ? known : silence, lag,
                    stored.problem());
        }
        if (isLong) {
            return broken(partner, now().minusMillis(silence.toMillis()), silence, lag, contacts.problem(partner));
        }
        if (last == null || stored == null || stored.broken()) {
            return new DataCenterLink(partner.name(), State.CONNECTING, null, millis(silence), null,
                    contacts.problem(partner));
        }
        return new DataCenterLink(partner.name(), State.CONNECTED, stored.since(), millis(silence),
                lag == null ? null : millis(silence.compareTo(USUAL_SILENCE) > 0 ? lag.plus(silence) : lag),
                last.refused().isEmpty() ? null : "the token may not read " + String.join(", ", last.refused()));
    }

    private static DataCenterLink broken(Partner partner, Instant since, Duration silence, @Nullable Duration lag,
            @Nullable String problem) {
        return new DataCenterLink(partner.name(), State.BROKEN, since, millis(silence),
                millis(lag == null ? silence : silence.plus(lag)), problem);
    }

    /** For a data center that was never heard, counts from when this member started listening. */
    private Duration silence(Partner partner) {
        Long last = contacts.last(partner).map(Contact::at).orElse(begin);
        return last == null ? Duration.ZERO : Duration.ofNanos(contacts.nanoTime() - last);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static Duration millis(Duration exact) {
        return exact.truncatedTo(ChronoUnit.MILLIS);
    }
}
