package dev.roster.server.rollout.flags;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.FlagStops;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.PendingChange;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.WriteRules.Exemption;
import dev.roster.server.config.gray.GrayException;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kill switch: publishes a set with another state for one flag. Enabling follows the usual rules. Disabling also works on a
 * set that fails them, aborts a gray release that is in the way, and overrides a Git repository. Thread-safe.
 */
public final class FlagSwitch {

    private static final Logger log = LoggerFactory.getLogger(FlagSwitch.class);
    private static final int ATTEMPTS = 10;

    private final Store store;
    private final ConfigReleases releases;
    private final GrayReleases grays;
    private final InstantSource clock;

    public FlagSwitch(Store store, ConfigReleases releases, GrayReleases grays, InstantSource clock) {
        this.store = store;
        this.releases = releases;
        this.grays = grays;
        this.clock = clock;
    }

    /** Sets the state on top of whatever version is current, and returns the store revision that has it. */
    public long set(Caller caller, NamespaceName namespace, String set, String key, FlagStateRequest request) {
        ItemKey item = CompiledSets.item(namespace, set);
        boolean enables = !Boolean.FALSE.equals(request.enabled());
        if (enables) {
            caller.require(Role.EDITOR, item.place());
        }
        if (request.enabled() == null) {
            throw new InvalidArgumentException("enabled", null, "true or false");
        }
        Request wanted = new Request(caller, item, key, enables
                ? Emergency.of(caller, namespace, request.emergency(), 0)
                : Emergency.toUndo(caller, namespace, List.of(item.place()), request.emergency()));
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // A lagging replica could show the flag as disabled already.
            ReadView view = Outcome.await(store.linearizableView());
            try {
                OptionalLong revision = enables ? OptionalLong.of(enable(view, wanted)) : disable(view, wanted);
                if (revision.isPresent()) {
                    return revision.getAsLong();
                }
            } catch (VersionMismatchException | GrayException e) {
                // The set or its gray release changed meanwhile: start from that state.
            } catch (GrayReleaseRunningException e) {
                if (enables) {
                    throw e;
                }
            }
        }
        throw ConfigException.contended(item);
    }

    /** Returns the gray release by which the default plan releases the change of a revision, if it does. */
    public Optional<Long> stagedAt(NamespaceName namespace, String set, long revision) {
        return new ConfigView(store.view()).rollingOut(CompiledSets.item(namespace, set)).map(Release::entry)
                .filter(entry -> entry.revision() == revision).map(ReleaseEntry::version);
    }

    private record Request(Caller caller, ItemKey item, String flag, @Nullable Emergency emergency) {

        InvalidArgumentException unknownFlag() {
            return new InvalidArgumentException("flag", flag, "the key of a flag in set " + CompiledSets.name(item));
        }
    }

    private long enable(ReadView view, Request request) {
        Release current = new ConfigView(view).getRelease(request.item);
        Boolean enabled = stateIn(current, request);
        if (enabled == null) {
            throw request.unknownFlag();
        }
        if (enabled && new ConfigView(view).grayVersion(request.item).isEmpty()) {
            return current.entry().revision();
        }
        Publication next = new Publication(current.entry().format(), FlagTexts.enable(current.content(), request.flag),
                "Enable flag " + request.flag);
        ItemChange change = new ItemChange.Publish(request.item, next,
                new Expectation.Version(current.entry().version()));
        if (isOverridden(view, request)
                && PendingChange.find(view, request.item).filter(one -> !one.isRollingOut(view)).isPresent()) {
            throw new ConfigException.FollowsGitException(request.item.namespace(),
                    "the last change of this flag set was stopped. Correct or revert it there first");
        }
        return isOverridden(view, request)
                ? override(request, change, all -> all.without(request.item.name(), request.flag::equals))
                : revision(releases.apply(request.caller, List.of(change), request.emergency));
    }

    private static boolean isOverridden(ReadView view, Request request) {
        return GitOverrides.read(view, request.item.namespace()).of(request.item.name()).contains(request.flag);
    }

    /** The next commit would enable such a flag, unless it gets an override. */
    private static boolean isEnabledOnlyInGit(ReadView view, Request request) {
        return view.find(GitMark.of(request.item.namespace())).isPresent() && !isOverridden(view, request)
                && PendingChange.find(view, request.item)
                        .flatMap(one -> new ConfigView(view).findVersion(request.item, one.version()))
                        .map(pending -> stateIn(pending, request)).orElse(false);
    }

    /** A flag that is disabled now may have no stop, or commits that wait for confirmation may enable it. */
    private static boolean mayComeBack(ReadView view, Request request) {
        return !isOverridden(view, request) && (GitMark.isUnconfirmed(view, request.item.namespace())
                || !FlagStops.of(view, request.item).inEffect().containsKey(request.flag));
    }

    /** Returns nothing if it has only made room for the next attempt. */
    private OptionalLong disable(ReadView view, Request request) {
        ConfigView items = new ConfigView(view);
        Release current = items.getRelease(request.item);
        Boolean enabled = stateIn(current, request);
        OptionalLong gray = items.grayVersion(request.item);
        Boolean staged = gray.isEmpty() ? null : stateIn(items.getRelease(request.item, gray.getAsLong()), request);
        boolean publishes = Boolean.TRUE.equals(enabled) || isEnabledOnlyInGit(view, request)
                || (enabled != null && mayComeBack(view, request));
        if (enabled == null && staged == null && !publishes) {
            throw request.unknownFlag();
        }

        if (gray.isPresent() && (publishes || Boolean.TRUE.equals(staged))) {
            if (publishes && request.emergency == null) {
                NamespaceRules.requireNoReview(view, request.item.namespace());
            }
            grays.abort(request.caller, request.item, gray.getAsLong(),
                    grays.get(request.caller, request.item, gray.getAsLong()).number(),
                    request.emergency == null ? "Flag " + request.flag + " was disabled" : request.emergency.reason());
            return publishes ? OptionalLong.empty() : OptionalLong.of(store.view().revision().value());
        }
        if (!publishes) {
            return OptionalLong.of(current.entry().revision());
        }
        Publication next = new Publication(current.entry().format(),
                enabled == null
                        ? current.content()
                        : FlagTexts.INSTANCE.disable(current.content(), List.of(request.flag)),
                "Disable flag " + request.flag);
        ItemChange change = new ItemChange.Repair(request.item, next,
                new Expectation.Version(current.entry().version()));
        if (view.find(GitMark.of(request.item.namespace())).isEmpty()) {
            return OptionalLong.of(revision(releases.apply(request.caller, List.of(change), request.emergency)));
        }
        long revision = override(request, change,
                all -> all.with(new GitOverrides.Disabled(request.item.name(), request.flag,
                        request.caller.name(), request.emergency == null ? null : request.emergency.reason(),
                        clock.instant())));
        // Pushing this text would drop the changes of the file that the default plan has not released.
        if (Boolean.TRUE.equals(enabled) && PendingChange.find(view, request.item).isEmpty()) {
            commit(request, next, revision);
        }
        return OptionalLong.of(revision);
    }

    private long override(Request request, ItemChange change, UnaryOperator<GitOverrides> update) {
        NamespaceName namespace = request.item.namespace();
        return revision(releases.commit(view -> {
            if (view.find(GitMark.of(namespace)).isEmpty()) {
                throw ConfigException.contended(request.item);
            }
            return new ChangePlan(request.caller, List.of(change),
                    List.of(Compare.exists(GitMark.of(namespace)), GitOverrides.unchanged(view, namespace)),
                    _ -> List.of(update.apply(GitOverrides.read(view, namespace)).store()))
                    .exempt(Exemption.STOP).reviewedAfterwards(request.emergency);
        }));
    }

    /** Ends the override if the repository takes edits. It comes second, so that a repository that hangs delays nothing. */
    private void commit(Request request, Publication text, long revision) {
        try {
            new ConfigView(store.view()).findLast(request.item).filter(last -> last.revision() == revision)
                    .ifPresent(last -> releases.commit(_ -> ChangePlan.of(request.caller,
                            List.of(new ItemChange.Repair(request.item, text,
                                    new Expectation.Version(last.version()))))));
        } catch (ConfigException | StoreException e) {
            log.warn("Flag {} of {} is disabled against the repository: {}", request.flag, request.item,
                    e.getMessage());
        }
    }

    private static @Nullable Boolean stateIn(Release release, Request request) {
        return FlagTexts.INSTANCE.states(release.content()).get(request.flag);
    }

    private static long revision(List<ConfigReleases.Published> published) {
        return published.getFirst().release().entry().revision();
    }
}
