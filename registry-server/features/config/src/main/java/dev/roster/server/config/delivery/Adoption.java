package dev.roster.server.config.delivery;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.Caller;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide adoption of an item's current version, as reported by applications.
 *
 * @param revision the store revision of the current version
 * @param item the item
 * @param version its current version
 * @param clients how many applications subscribe to the item
 * @param fetched how many of them have fetched the current version
 * @param applied how many have {@linkplain ItemReport#isApplied applied} it
 * @param failed how many have fetched it and report errors
 * @param versions counts for each version that an application uses or has fetched, newest first
 * @param pending applications that have not applied it: by state, the most urgent first, then by id; at most
 *     {@link DeliveryReports#MAX_PENDING}
 */
public record Adoption(long revision, ItemKey item, long version, int clients, int fetched, int applied, int failed,
        List<Count> versions, List<Client> pending) {
    public Adoption {
        versions = List.copyOf(versions);
        pending = List.copyOf(pending);
    }

    /**
     * Application counts for one version.
     *
     * @param version the version, 0 for none
     * @param clients how many use it
     * @param applied how many of them have {@linkplain ItemReport#isApplied applied} it
     * @param fetched how many have it as their last fetched version
     * @param failed how many of these report errors
     * @param unhealthy how many that use it are unhealthy, by their own report or by {@link ClientHealth}
     * @param states the states of those that use it without errors
     */
    public record Count(long version, int clients, int applied, int fetched, int failed, int unhealthy,
            StateCounts states) {

        /** Creates counts without states. */
        public Count(long version, int clients, int applied, int fetched, int failed, int unhealthy) {
            this(version, clients, applied, fetched, failed, unhealthy, StateCounts.NONE);
        }

        /** Returns zero counts for a version. */
        public static Count none(long version) {
            return new Count(version, 0, 0, 0, 0, 0);
        }

        /** Returns how many run with all that the version changed, even if an earlier one still needs a restart. */
        public int tried() {
            return applied + states.notApplied() - states.untried();
        }

        Count plus(Count other) {
            return new Count(version, clients + other.clients, applied + other.applied, fetched + other.fetched,
                    failed + other.failed, unhealthy + other.unhealthy, states.plus(other.states));
        }

        Count unconfirmed() {
            return new Count(version, clients, applied - states.inEffect(), fetched, failed, unhealthy,
                    states.unconfirmed());
        }

        /** Returns these counts with other states. */
        public Count with(StateCounts others) {
            return new Count(version, clients, applied, fetched, failed, unhealthy, others);
        }
    }

    /** Returns the counts for a version. */
    public Count of(long wanted) {
        return versions.stream().filter(count -> count.version() == wanted).findFirst().orElse(Count.none(wanted));
    }

    /**
     * An application that subscribes to the item.
     *
     * @param client which one
     * @param application its name, null if not reported
     * @param report its report on the item
     * @param reportedAt since when the report has been unchanged; on the version of a gray release, when it came last
     * @param service the service that it is registered as, null if not reported
     * @param instance its id in the registry, null if not reported
     * @param counts whether it counts toward the verdict on a gray release, which the report of a mere reader does not
     */
    public record Client(ClientName client, @Nullable String application, ItemReport report, Instant reportedAt,
            @Nullable String service, @Nullable String instance, boolean counts) {

        /** Creates a client that names no registered instance. */
        public Client(ClientName client, @Nullable String application, ItemReport report, Instant reportedAt) {
            this(client, application, report, reportedAt, null, null, true);
        }

        public ClientKey key() {
            return new ClientKey(application, client);
        }

        Client with(ItemReport other) {
            return new Client(client, application, other, reportedAt, service, instance, counts);
        }

        boolean isShownTo(Caller caller, ItemKey item) {
            return ApplicationItems.showsClient(caller, item.place(), application == null ? service : application);
        }

        /** Returns the name that people know it by: its registry id if it reports one. */
        public String id() {
            return instance == null ? client.value() : instance;
        }
    }
}
