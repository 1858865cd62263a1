package dev.roster.server.migration;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import java.util.List;

/**
 * The records whose format is new in this release. Features write only the new one.
 *
 * <p>Old records can be met at any time: during an upgrade, in the history, and after a restore. So features read them
 * through {@link #current}, and do not depend on when {@link #run} rewrites them.
 */
public final class Migrations {
    private static final System.Logger LOG = System.getLogger(Migrations.class.getName());

    private static final List<Migration> ALL = List.of(GitMigrations.SOURCES, GitMigrations.APPLIED_COMMITS);

    private static final KeyRange ROLLOUT_POLICIES = KeyRange.prefix("config/rollout-policy/");

    /** New in this release. The registry writes instances in their new format only once it may write these. */
    private static final KeyRange REMEMBERED_OVERRIDES = KeyRange.prefix("registry-overrides/");
    private static final KeyRange GROUPS = KeyRange.prefix("security/group/");

    private static final KeyRange GRANTS = KeyRange.prefix("security/grant/");
    private static final KeyRange TOKENS = KeyRange.prefix("security/token/");
    private static final KeyRange APPLICATIONS = KeyRange.prefix("security/application/");
    private static final KeyRange FORECASTS = KeyRange.prefix("config/forecasts/");

    private static final KeyRange OWN_SECRETS = KeyRange.prefix("config/own-secret/");
    private static final KeyRange MARKED_VALUES = KeyRange.prefix("config/marked/");
    private static final KeyRange CHANGE_SETS = KeyRange.prefix("config/changeset/");

    private static final KeyRange ENVIRONMENTS = KeyRange.prefix("environments/");

    private Migrations() {}

    /** Returns whether the previous release cannot read what this one writes to a key. */
    public static boolean hasNewFormat(Key key) {
        return ENVIRONMENTS.contains(key) || REMEMBERED_OVERRIDES.contains(key) || OWN_SECRETS.contains(key)
                || MARKED_VALUES.contains(key)
                || (GRANTS.contains(key) && key.utf8().endsWith("*"))
                || ALL.stream().anyMatch(migration -> migration.keys().contains(key));
    }

    /**
     * Also knows the records that keep their old format unless they have a new field: a policy's data query, a group's right to
     * read secrets, a forecast's requirements, a change set's secret or gray release, a token's pattern, a pipeline's account.
     */
    public static boolean hasNewFormat(Key key, Value value) {
        return hasNewFormat(key) || (ROLLOUT_POLICIES.contains(key) && new ValueReader(value, 3).version() == 3)
                || (CHANGE_SETS.contains(key) && new ValueReader(value, 3).version() > 1)
                || (TOKENS.contains(key) && new ValueReader(value, 5).version() == 5)
                || ((GROUPS.contains(key) || APPLICATIONS.contains(key) || FORECASTS.contains(key))
                        && new ValueReader(value, 2).version() == 2);
    }

    /** Returns the value of a record in today's format. */
    public static Value current(ReadView view, KeyValue stored) {
        return ALL.stream().filter(migration -> migration.keys().contains(stored.key()) && migration.isNeededBy(stored))
                .findAny().map(migration -> migration.convert(view, stored)).orElse(stored.value());
    }

    /**
     * Rewrites the records that are still old, each in a transaction of its own. Blocks. After a crash or a failure, the
     * next call does the rest.
     *
     * @return how many it has converted
     */
    public static int run(Store store) {
        int converted = 0;
        for (Migration migration : ALL) {
            ReadView view = Outcome.await(store.linearizableView());
            boolean damaged = false;
            for (KeyValue stored : view.read(migration.keys(), Integer.MAX_VALUE).keys()) {
                try {
                    if (migration.isNeededBy(stored)
                            && Outcome.await(store.commit(migration.transaction(view, stored))).succeeded()) {
                        converted++;
                    }
                } catch (CorruptStateException e) {
                    LOG.log(System.Logger.Level.WARNING, stored.key() + " is damaged, and stays as it is", e);
                    damaged = true;
                }
            }
            // Those of records that were replaced or deleted before their turn. A restore may bring needed ones.
            KeyRange parts = KeyRange.prefix(migration.partPrefix());
            if (!damaged && store.view().count(parts) > 0) {
                Outcome.await(store.commit(Txn.when(List.of(Numbers.unchanged(view)),
                        new DeleteKeys(parts).withoutPrevious())));
            }
        }
        return converted;
    }
}
