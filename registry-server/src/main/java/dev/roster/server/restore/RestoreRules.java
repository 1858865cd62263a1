package dev.roster.server.restore;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.backup.NextState;
import dev.roster.server.backup.Restoration;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.FlagStops;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.WriteRules;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ReviewRequests;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.gray.GrayChanges;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.reference.NewerValues;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.environment.Content;
import dev.roster.server.environment.Environment;
import dev.roster.server.registry.LiveInstances;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.rollout.routing.CanaryKeys;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs the features' own rules on the state that a restore is about to swap in. */
public final class RestoreRules implements Restoration.Rules {
    private static final String WHY = "A backup was restored";

    private final Store store;
    private final SecretVault vault;

    public RestoreRules(Store store, SecretVault vault) {
        this.store = store;
        this.vault = vault;
    }

    @Override
    public void apply(NextState next) {
        keepProcessesAndSecrets(next);
        if (next.isOwn()) {
            keepEnvironments(next);
        }
        ReadView backup = next.view();
        // Another cluster's backup agrees with its own stops.
        ReadView stops = next.isOwn() ? next.present() : backup;
        next.forEach(backup, GrayMark.all(),
                stored -> GrayReleases.hold(backup, GrayMark.item(stored.key()), release -> {
                    FlagStops flags = FlagStops.of(stops, release.item());
                    return !flags.since(release.version()).isEmpty() || !flags.enabledIn(backup).isEmpty();
                }, WHY, next.now()));
        if (next.isOwn()) {
            ConfigView.itemRanges().forEach(range -> next.forEach(backup, range,
                    stored -> PastSecrets.keep(vault, next.present(), backup, ConfigView.itemOf(stored.key()))));
            keepFlagsDisabled(next);
            next.forEach(stops, GrayChanges.ended(), ended -> GrayReleases.copyStopped(stops, ended, next.view()));
            next.forEach(stops, ReviewRequests.range(),
                    set -> ChangeSetPublisher.noteVersions(stops, next.view(), set, WHY, next.now()));
        }
        next.forEach(backup, GitMark.all(), stored -> resumeGit(next, backup, GitMark.namespace(stored.key())));
        next.forEach(backup, ReviewRequests.range(),
                stored -> ChangeSetPublisher.hold(next.view(), stored, WHY, next.now()));
        next.forEach(backup, CanaryKeys.HISTORIES,
                stored -> Canaries.hold(next.view(), CanaryKeys.serviceOf(stored.key()), WHY, next.now()));
        next.forEach(backup, ConfigView.itemRanges().getFirst(),
                stored -> RoutingItems.serviceOf(ConfigView.itemOf(stored.key()))
                        .map(service -> Canaries.hold(next.view(), service, WHY, next.now())).orElse(List.of()));
    }

    private void keepProcessesAndSecrets(NextState next) {
        LiveInstances.keep(store, next.view(), next.present(), next.now(), next::forEach);
        ReadView backup = next.view();
        if (next.isOwn()) {
            next.forEach(backup, KeyRotation.STATES, KeyRotation::restart);
            // Drafts and credentials that stay may need a newer data key, and the master key may have been rotated.
            next.forEach(next.present(), SecretVault.DATA_KEYS,
                    key -> backup.find(key.key()).isEmpty() || vault.canUnwrap(key)
                            ? List.of(new Operation.PutKey(key.key(), key.value()))
                            : List.of());
        }
        NewerValues values = new NewerValues(vault, next.view(), next.present());
        next.forEach(backup, ReferenceValues.ALL, stored -> values.of(stored, next.backupRevision()));
    }

    /** Settings and deletions stay. An environment whose data was removed comes back as in the backup. */
    private static void keepEnvironments(NextState next) {
        ReadView backup = next.view();
        next.forEach(next.present(), Environment.ALL, stored -> {
            Environment present = Environment.read(stored);
            return present.deleted() == null || present.isRestorable() || !Content.exists(backup, present.name())
                    ? List.of(present.put())
                    : List.of();
        });
    }

    private void keepFlagsDisabled(NextState next) {
        WriteRules rules = new WriteRules(next::now, vault);
        // What 0.3.0 has disabled is known only from the versions that are about to go.
        forFlagSets(next, next.present(), stops -> List.of(stops.store()));
        for (ReadView source : List.of(next.view(), next.present())) {
            forFlagSets(next, source, stops -> stops.imposeOn(next.view(), rules, "after the restore of a backup"));
        }
    }

    private static void forFlagSets(NextState next, ReadView source, Function<FlagStops, List<Operation>> rule) {
        ConfigView.itemRanges()
                .forEach(range -> next.forEach(source, range, stored -> Optional.of(ConfigView.itemOf(stored.key()))
                        .filter(FlagStops::isSet).map(set -> rule.apply(FlagStops.of(next.present(), set)))
                        .orElse(List.of())));
    }

    /** The restored commit does not know the flags that were stopped since, and neither need the commits after it. */
    private static List<Operation> resumeGit(NextState next, ReadView backup, NamespaceName namespace) {
        ReadView view = next.view();
        GitOverrides overrides = GitOverrides.read(backup, namespace);
        if (next.isOwn()) {
            overrides = GitOverrides.read(next.present(), namespace).and(overrides)
                    .and(GitOverrides.ofStops(view, namespace,
                            set -> FlagStops.of(view, set).since(
                                    new ConfigView(backup).findLast(set).map(ReleaseEntry::version).orElse(0L))));
        }
        // An earlier restore may have brought back an override whose stop was lifted.
        return GitSources.resume(view, namespace, overrides.inEffect(view));
    }

    @Override
    public List<String> missingMasterKeys(NextState next) {
        return vault.samples(next.view()).stream().filter(sample -> !vault.canUnwrap(sample))
                .map(SecretVault.Sample::masterKey).toList();
    }
}
