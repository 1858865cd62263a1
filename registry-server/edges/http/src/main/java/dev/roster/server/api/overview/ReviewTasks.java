package dev.roster.server.api.overview;

import dev.roster.api.overview.ReviewTask;
import dev.roster.server.api.wire.ChangeSetRecords;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetTask;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.history.Decision;
import dev.roster.server.overview.NamespaceHealth;
import dev.roster.server.security.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Collects the change sets and emergency publications that wait for a caller. */
record ReviewTasks(ChangeSets sets, Emergencies emergencies) {
    private static final int MAX_TASKS = 100;

    List<ReviewTask> of(Caller caller, List<NamespaceHealth> namespaces) {
        return namespaces.stream().map(NamespaceHealth::summary).flatMap(summary -> Stream.concat(
                summary.changeSets().stream()
                        .flatMap(set -> sets.task(caller, set.key()).map(task -> of(set, task)).stream()),
                summary.emergencies().stream().filter(one -> emergencies.mayReview(caller, one)).map(this::of)))
                .sorted(Comparator.comparing(ReviewTask::since)).limit(MAX_TASKS).toList();
    }

    private static ReviewTask of(ChangeSet set, ChangeSetTask task) {
        Decision comment = task.comment();
        return new ReviewTask(set.key().namespace().value(), task.kind().name().toLowerCase(Locale.ROOT),
                set.key().id(),
                set.about().title(), set.author(),
                comment != null && comment.at().isAfter(set.updatedAt()) ? comment.at() : set.updatedAt(),
                comment == null ? null : ChangeSetRecords.entry(comment));
    }

    private ReviewTask of(Emergencies.Unreviewed one) {
        return new ReviewTask(one.item().namespace().value(), emergencies.isStop(one) ? "stop" : "emergency",
                one.version(), one.item().name().value(),
                one.emergency().by(), one.at(), null);
    }
}
