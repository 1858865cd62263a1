package dev.roster.server.api.canary;

import dev.roster.api.rollout.Rollout;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.api.rollout.RolloutList;
import dev.roster.server.api.wire.GrayRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.config.gray.Trial;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the gray releases and canaries of a namespace together. */
@RestController
final class RolloutsController {
    /** Each active one is analysed, which asks all members. */
    private static final int MAX_LIMIT = 100;

    private final GrayReleases releases;

    private final GrayWarnings warnings;
    private final GrayAnalysis analysis;

    private final Canaries canaries;
    private final ReadFence fence;

    RolloutsController(GrayReleases releases, GrayWarnings warnings, GrayAnalysis analysis,
            Canaries canaries, ReadFence fence) {
        this.releases = releases;

        this.warnings = warnings;
        this.analysis = analysis;

        this.canaries = canaries;
        this.fence = fence;
    }

    private record Entry(boolean active, Instant since, Supplier<Optional<Rollout>> details) {}

    @GetMapping("/api/v1/namespaces/{namespace}/rollouts")
    @RequiresRole(Role.READER)
    ResponseEntity<RolloutList> list(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "20") int limit,
            ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        caller.requireSomewhere(Role.READER, where, null);
        InvalidArgumentException.checkRange("limit", limit, 1, MAX_LIMIT);
        long revision = fence.await(options.linearizable(), options.minRevision());
        List<Entry> all = Stream.concat(
                Stream.concat(releases.active(caller, where).stream(),
                        releases.lastEnded(caller, where, limit).stream())
                        .map(one -> new Entry(one.isActive(), since(one), () -> Optional.of(describe(caller, one)))),
                canaries.list(caller, where).stream()
                        .map(one -> new Entry(one.isRunning(), one.since(), () -> describe(caller, one))))
                .sorted(Comparator.comparing(Entry::active).thenComparing(Entry::since).reversed()).toList();
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(new RolloutList((int) all.stream().filter(Entry::active).count(),
                        all.stream().limit(limit).flatMap(one -> one.details.get().stream()).toList()));
    }

    private Instant since(GrayRelease release) {
        return release.isActive() ? releases.bakingSince(release) : release.timeline().getLast().at();
    }

    private Rollout describe(Caller caller, GrayRelease release) {
        Trial trial = releases.trial(release);
        return GrayRecords.rollout(caller, trial, warnings, release.status() == GrayRelease.Status.ROLLED_BACK
                ? new RolloutAnalysis("failed", Objects.requireNonNullElse(release.timeline().getLast().detail(), ""),
                        null, null, null)
                : analysis.of(caller, trial));
    }

    private Optional<Rollout> describe(Caller caller, CanaryState canary) {
        try {
            return canaries.describe(canary, canaries.get(caller, canary.service()).analysis());
        } catch (ProblemException e) {
            // Its plan has just been replaced or removed.
            return Optional.empty();
        }
    }
}
