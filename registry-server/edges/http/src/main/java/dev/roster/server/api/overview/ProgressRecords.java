package dev.roster.server.api.overview;

import dev.roster.api.overview.InProgress;
import dev.roster.api.rollout.Rollout;
import dev.roster.server.api.wire.GrayRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayWarnings;
import dev.roster.server.loglevel.LogLevels;
import dev.roster.server.overview.NamespaceSummary;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Lists what is in progress for the overviews. Calls no other member, so rollouts come without their analysis. */
@Component
final class ProgressRecords {
    private final GrayReleases releases;
    private final GrayWarnings warnings;
    private final Canaries canaries;
    private final LogLevels logLevels;

    ProgressRecords(GrayReleases releases, GrayWarnings warnings, Canaries canaries, LogLevels logLevels) {
        this.releases = releases;
        this.warnings = warnings;
        this.canaries = canaries;
        this.logLevels = logLevels;
    }

    /** @param service selects the services whose log levels are wanted */
    InProgress of(Caller caller, List<Map.Entry<NamespaceName, NamespaceSummary>> summaries, Predicate<String> service,
            int limit) {
        return new InProgress(summaries.stream().flatMap(one -> rollouts(caller, one.getValue())).limit(limit).toList(),
                summaries.stream().flatMap(one -> logLevels.in(caller, one.getKey(), service)).limit(limit).toList());
    }

    private Stream<Rollout> rollouts(Caller caller, NamespaceSummary summary) {
        return Stream.concat(summary.canaries().stream().flatMap(one -> canaries.describe(one, null).stream()),
                summary.grayReleases().stream()
                        .map(one -> GrayRecords.rollout(caller, releases.trial(one), warnings, null)));
    }
}
