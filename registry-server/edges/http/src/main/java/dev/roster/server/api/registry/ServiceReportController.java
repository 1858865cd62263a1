package dev.roster.server.api.registry;

import dev.roster.api.registry.ServiceReport;
import dev.roster.api.registry.ServiceReport.NeedCount;
import dev.roster.server.api.wire.HealthRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.HealthIssue.Need;
import dev.roster.server.registry.health.HealthQuery;
import dev.roster.server.registry.health.HealthQuery.Position;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.HealthSurvey.Listing;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.SubscriberCounts;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.FromQuery;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The service health report: which services need attention, and why. */
@RestController
final class ServiceReportController {
    private final HealthSurvey survey;
    private final SubscriberCounts followers;
    private final ReadFence fence;

    ServiceReportController(HealthSurvey survey, SubscriberCounts followers, ReadFence fence) {
        this.survey = survey;
        this.followers = followers;
        this.fence = fence;
    }

    @FromQuery
    record Wanted(@Nullable String contains, @Nullable String need, @Nullable String owner, @Nullable String sort) {

        HealthQuery question(List<String> names) {
            return new HealthQuery(contains == null ? "" : contains, need == null ? null : need(need), owner,
                    isByName(), names.stream().map(ServiceName::new).collect(Collectors.toSet()));
        }

        private boolean isByName() {
            return switch (sort) {
                case "name" -> true;
                case "need" -> false;
                case null -> false;
                default -> throw ProblemException.invalidArgument("sort", sort, "need or name");
            };
        }

        private static Need need(String text) {
            return Arrays.stream(Need.values()).filter(one -> label(one).equals(text)).findFirst()
                    .orElseThrow(() -> ProblemException.invalidArgument("need", text, Arrays.stream(Need.values())
                            .map(Wanted::label).collect(Collectors.joining(", ", "one of ", ""))));
        }

        private static String label(Enum<?> value) {
            return value.name().toLowerCase(Locale.ROOT);
        }
    }

    @GetMapping("/api/v1/namespaces/{namespace}/service-report")
    @RequiresRole(Role.READER)
    ResponseEntity<ServiceReport> report(Caller caller, @PathVariable String namespace, Wanted wanted, PageQuery query,
            @RequestParam(name = "service", required = false) @Nullable List<String> names, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        HealthQuery question = wanted.question(names == null ? List.of() : names);
        Position after = position(query.cursor());
        fence.await(options.linearizable(), options.minRevision());
        Listing found = survey.list(caller, where, question, query.limit(), after);
        SubscriberCounts.Counts streams = followers.count(caller, where,
                found.services().stream().map(service -> service.key().name()).toList());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(found.revision()))
                .body(new ServiceReport(where.value(), found.revision(), found.total(), found.before(),
                        found.services().stream()
                                .map(service -> HealthRecords.service(service,
                                        streams.streams().getOrDefault(service.key().name(), 0)))
                                .toList(),
                        Arrays.stream(Need.values()).filter(found.needs()::containsKey)
                                .map(need -> new NeedCount(HealthRecords.need(need),
                                        found.needs().getOrDefault(need, 0)))
                                .toList(),
                        HealthRecords.counts(found.owners()), found.similar(),
                        streams.unheard().stream().sorted().toList(), next(found, question)));
    }

    private static @Nullable String next(Listing found, HealthQuery question) {
        if (!found.more()) {
            return null;
        }
        Position last = question.position(found.services().getLast());
        HealthIssue.Kind kind = last.kind();
        return new Cursor(found.revision(), (kind == null ? "" : kind.name()) + ' ' + last.name()).encode();
    }

    /** The list is not pinned to the cursor's revision: it resumes after the same position. */
    private static @Nullable Position position(@Nullable Cursor cursor) {
        if (cursor == null) {
            return null;
        }
        try {
            int space = cursor.after().indexOf(' ');
            String kind = space < 0 ? "none" : cursor.after().substring(0, space);
            return new Position(kind.isEmpty() ? null : HealthIssue.Kind.valueOf(kind),
                    new ServiceName(cursor.after().substring(space + 1)));
        } catch (InvalidArgumentException | IllegalArgumentException e) {
            throw ProblemException.invalidArgument("cursor", cursor.encode(), "the nextCursor of the previous page");
        }
    }
}
