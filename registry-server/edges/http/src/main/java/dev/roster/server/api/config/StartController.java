package dev.roster.server.api.config;

import dev.roster.api.config.StartAdvice;
import dev.roster.api.config.StartFailure;
import dev.roster.api.config.StartReportRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.start.FailedStart;
import dev.roster.server.config.start.FailedStart.Blame;
import dev.roster.server.config.start.InstanceStarts;
import dev.roster.server.config.start.StartRecord;
import dev.roster.server.config.start.StartRecord.Setup;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Receives the versions that instances run with, and tells a new one what it can fall back on. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/config-starts/{application}")
final class StartController {

    private static final int MAX_DENIED = 100;

    private final InstanceStarts starts;

    StartController(InstanceStarts starts) {
        this.starts = starts;
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "every instance repeats it every hour")
    ResponseEntity<Void> report(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody StartReportRequest request) {
        Setup setup = setup(namespace, application, request);
        StartReportRequest.Outcome outcome = request.outcome();
        switch (outcome) {
            case null -> throw ProblemException.invalidArgument("outcome", null,
                    "started, applied, failed, fallback_started or fallback_failed");
            case STARTED, APPLIED -> starts.report(caller, setup, StartRecord.Outcome.valueOf(outcome.name()));
            case FAILED -> starts.reportFailure(caller, setup, blame(request.failure()));
            case FALLBACK_STARTED -> starts.reportFallback(caller, setup, FailedStart.Verdict.CONFIRMED);
            case FALLBACK_FAILED -> starts.reportFallback(caller, setup, FailedStart.Verdict.REFUTED);
        }
        return ResponseEntity.noContent().build();
    }

    @PostMapping(path = "/advice", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @NotAudited(because = "it changes nothing")
    StartAdvice advise(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody StartReportRequest request) {
        Setup setup = setup(namespace, application, request);
        InstanceStarts.Advice advice = starts.advise(caller, setup);
        Blame blame = advice.failure();
        return new StartAdvice(named(advice.running()), named(advice.started()),
                blame == null ? null : new StartFailure(blame.item().toString(), blame.property(), blame.reason()),
                starts.absent(caller, setup.application(),
                        texts("denied", request.denied()).stream().limit(MAX_DENIED).map(ItemKey::parse).toList())
                        .stream().map(ItemKey::toString).toList());
    }

    private static Blame blame(@Nullable StartFailure failure) {
        if (failure == null || failure.item() == null || failure.property() == null || failure.reason() == null) {
            throw ProblemException.invalidArgument("failure", null, "an item, a property and a reason");
        }
        return new Blame(ItemKey.parse(failure.item()), failure.property(), failure.reason());
    }

    private static Setup setup(String namespace, String application, StartReportRequest request) {
        Map<String, Long> versions = request.versions();
        if (versions == null || versions.values().stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalidArgument("versions", null, "a version for each namespace/item");
        }
        return new Setup(new ApplicationName(new NamespaceName(namespace), application),
                texts("profiles", request.profiles()), Objects.requireNonNullElse(request.build(), ""),
                versions.entrySet().stream()
                        .collect(Collectors.toMap(one -> ItemKey.parse(one.getKey()), Map.Entry::getValue)));
    }

    static List<String> texts(String field, @Nullable List<String> sent) {
        if (sent != null && sent.stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalidArgument(field, null, "a list of names");
        }
        return Objects.requireNonNullElse(sent, List.of());
    }

    private static Map<String, Long> named(Map<ItemKey, Long> versions) {
        Map<String, Long> named = new TreeMap<>();
        versions.forEach((item, version) -> named.put(item.toString(), version));
        return named;
    }
}
