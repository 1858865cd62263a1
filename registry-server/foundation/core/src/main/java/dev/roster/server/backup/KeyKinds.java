package dev.roster.server.backup;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Declares every kind of stored data by its key prefix, with what the restore of a cluster's own backup does with it. */
public final class KeyKinds {
    /** The prefix of the keys that no release puts into a backup. */
    static final Key NOT_IN_BACKUPS = Key.of("cluster/restore/");

    /** What a restore does with a kind. Another cluster's backup replaces all kinds. */
    public enum Policy {
        /** It is as in the backup. */
        GOES_BACK("config/head/", "config/version/", "config/deleted/", "config/staged/", "config/first/",
                "config/version-floors/",
                "config/details/",
                "config/specific/", "config/history/", "config/schema/", "config/metadata/",
                "config/metadata-descriptions/",
                "config/supplied/", "config/supplied-guard", "config/forecasts/", "config/gray/", "config/pending/",
                "config/held-steps/", "config/regressions/", "config/bad-versions/", "config/repairs/",
                "config/starts/", "config/failed-starts/",
                "config/delivery/",
                "config/delivery-masked/",
                "config/delivery-revisions/", "config/delivery-states/", "config/git/source/", "config/git/options/",
                "config/git/applied/", "config/git/outcome/", "config/git/file/", "config/git/former/",
                "config/git/fetch/",
                "config/git/request/", "config/secret-current/", "config/secret-rotation/",
                "config/secret-store-refresh/", "config/marking/", "config/marking-done", "kv/",
                "coord/counters/", "coord/queues/", "coord/barriers/", "registry-hosts/", "registry-known/",
                "registry-deferred/", "registry-runners/", "federation/link/", "federation/failover/",
                "federation/from/",
                "namespace-labels/", "kubernetes-controllers/", "flag-uses/",
                "log-levels/", "cluster/lineage"),

        /** It is as in the backup, and a rule adds what the present state knows better. */
        MERGED("environments/", "registry/", "registry-unhealthy/", "registry-reports/", "registry-details/",
                "registry-leases/",
                "config/git/overrides/", "config/references/", "config/secret-key/", "cluster/restore/replaced/"),

        /** It stays, and records what was stopped. The other data is brought in line with it. */
        STOP("config/flag-stops/", "config/gray-ended/", "config/changeset/", "canaries/",
                "canary-versions/", "config/own-secret/", "config/marked/"),

        /** It stays. */
        STAYS("audit/", "history/", "config/changeset-open/", "config/changeset-last/", "config/changeset-authors/",
                "config/changeset-repair/", "config/draft/", "config/unreviewed/", "config/reviewed/", "canary-pauses/",
                "canary-causes/", "coord/sessions/", "coord/locks/", "coord/elections/", "coord/semaphores/",
                "coord/arrivals/", "registry-overrides/",
                "backups/", "rejected-sign-ins/", "config/secret-store-versions/"),

        /** It stays, unless the request asks for the backup's. */
        ACCESS("security/", "cluster/restore/excluded/console-session/", "config/rules/", "config/rollout-policy/",
                "config/secret-store/", "config/secret-store-state/", "config/secret-store-removed/",
                "config/secret-store-expiry/", "retired-applications/",
                "manifest-owners/"),

        /** It is work in progress, which ends. */
        DROPPED("config/changeset-due/", "coord/takings/", "config/import/", "config/git/parts/", "federation/part/",
                "cluster/restore/part/",
                "cluster/restore/done", "cluster/removing-since");

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<Key> prefixes;

        Policy(String... prefixes) {
            this.prefixes = Stream.of(prefixes).map(Key::of).toList();
        }

        List<KeyRange> ranges() {
            return prefixes.stream().map(KeyRange::prefix).toList();
        }
    }

    /** No prefix begins with another. */
    private static final NavigableMap<Key, Policy> BY_PREFIX = new TreeMap<>();

    static {
        Stream.of(Policy.values()).forEach(policy -> policy.prefixes.forEach(prefix -> BY_PREFIX.put(prefix, policy)));
    }

    /** The prefixes after which no namespace follows. After all others, one does. */
    private static final List<Key> OF_NO_NAMESPACE = Stream.of("audit/", "backups/", "cluster/", "security/",
            "rejected-sign-ins/", "manifest-owners/", "environments/", "registry-runners/", "registry-leases/",
            "federation/link/", "federation/from/", "federation/part/", "config/supplied-guard", "config/marking-done",
            "config/changeset-due/", "config/import/", "config/git/parts/").map(Key::of).toList();

    private KeyKinds() {}

    /** Returns the prefixes of the keys that begin with their namespace. Those of access are not among them. */
    public static List<Key> ofNamespaces() {
        return BY_PREFIX.keySet().stream().filter(prefix -> OF_NO_NAMESPACE.stream().noneMatch(prefix::startsWith))
                .toList();
    }

    /** Returns the policy of a key; empty if its kind is not declared. */
    public static Optional<Policy> of(Key key) {
        return Optional.ofNullable(BY_PREFIX.floorEntry(key)).filter(entry -> key.startsWith(entry.getKey()))
                .map(Map.Entry::getValue);
    }
}
