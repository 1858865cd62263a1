package dev.roster.api.overview;

import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.HistoryEntry;
import dev.roster.api.logging.TemporaryLogLevel;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change in the timeline. It has one of change, canary, log level and rotated, or only a decision about its change set.
 *
 * @param at when
 * @param topic {@code configuration}, {@code flags}, {@code routing}, {@code deployments}, {@code instances},
 *     {@code log_levels} or {@code reviews}; later servers may have more
 * @param namespace that of the item or service
 * @param name the item, service or host
 * @param relation to the application that was asked for: {@code own}, {@code shared} or {@code dependency}; else null
 * @param change a version, an event of a gray release, maintenance, or a change of instances
 * @param canary a step, a pause or the end of a canary
 * @param logLevel a temporary log level, as it was set; with the state {@code ENDED} if it was ended early
 * @param changeSet the change set that published the version, if the caller may read it
 * @param effect what the version has changed; null if that is no longer known
 * @param rotated the references of the item that got a new value from their store; only the last rotation of each is known
 * @param decision what was decided about the canary or the change set
 * @param restarts how many routine restarts of instances it stands for; its change is the last start
 * @param undoes the latest version that this one undoes, as a rollback, an undo or its exact inverse
 * @param undone true if a later version undoes this one
 * @param withoutReview true if this version was published in an emergency
 */
public record ActivityEntry(Instant at, String topic, String namespace, String name, @Nullable String relation,
        @Nullable RecentChange change, @Nullable RolloutEvent canary, @Nullable TemporaryLogLevel logLevel,
        @Nullable ChangeSetSummary changeSet, @Nullable VersionEffect effect, @Nullable List<String> rotated,
        @Nullable HistoryEntry decision, @Nullable Integer restarts, @Nullable Long undoes,
        @Nullable Boolean undone, @Nullable Boolean withoutReview) {}
