package dev.roster.server.api.config;

import dev.roster.api.config.ForecastGroup;
import dev.roster.api.config.ForecastRequest;
import dev.roster.api.config.MetadataManifestRequest;
import dev.roster.api.config.MetadataPolicyRequest;
import dev.roster.api.config.MissingMetadata;
import dev.roster.api.config.StartRequirements;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.check.Forecast;
import dev.roster.server.config.check.Forecasts;
import dev.roster.server.config.check.MetadataSupply;
import dev.roster.server.config.check.MetadataSupplyException;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Accepts and manages the property metadata that applications supply themselves. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/config-metadata/{application}/supplied")
final class MetadataSupplyController {
    private static final String ONLY_IF_NEW = "every instance calls it at its start; it is audited if it writes";
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final MetadataSupply supply;
    private final Forecasts forecasts;
    private final AuditLog audit;

    MetadataSupplyController(MetadataSupply supply, Forecasts forecasts, AuditLog audit) {
        this.supply = supply;
        this.forecasts = forecasts;
        this.audit = audit;
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = ONLY_IF_NEW)
    MissingMetadata offer(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody MetadataManifestRequest request) {
        ApplicationName name = name(namespace, application);
        List<String> files = Objects.requireNonNullElse(request.files(), List.of());
        List<String> names = Objects.requireNonNullElse(request.names(), List.of());
        return auditedIfNew(caller, name, () -> new MissingMetadata(supply.offer(caller, name, files, names)));
    }

    @PostMapping(path = "/files", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.APPLICATION)
    @Heavy
    @NotAudited(because = ONLY_IF_NEW)
    ResponseEntity<Void> addFile(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody(required = false) byte @Nullable [] body) {
        ApplicationName name = name(namespace, application);
        return auditedIfNew(caller, name,
                noContent(() -> supply.addFile(caller, name, body == null ? new byte[0] : body)));
    }

    @PutMapping(path = "/forecast", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "every instance repeats it every few minutes")
    ResponseEntity<Void> forecast(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody ForecastRequest request) {
        List<ForecastGroup> groups = request.groups();
        if (groups == null
                || groups.stream().anyMatch(one -> one == null || one.state() == null || one.names() == null)) {
            throw ProblemException.invalidArgument("groups", null, "a list of groups, each with a state and names");
        }
        Forecast forecast = new Forecast(groups.stream()
                .map(one -> new Forecast.Group(Forecast.State.valueOf(one.state().name()), one.detail(), one.names()))
                .toList(), needs(request.requirements()));
        return translated(noContent(() -> forecasts.report(caller, name(namespace, application), forecast)));
    }

    @PutMapping(path = "/policy", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("config.set-metadata-policy")
    ResponseEntity<Void> setPolicy(Caller caller, @PathVariable String namespace, @PathVariable String application,
            @RequestBody MetadataPolicyRequest request) {
        Boolean refuse = request.refuse();
        if (refuse == null) {
            throw ProblemException.invalidArgument("refuse", null, "true or false");
        }
        return translated(noContent(() -> supply.setRefuses(caller, name(namespace, application), refuse)));
    }

    @DeleteMapping
    @RequiresRole(Role.EDITOR)
    @Audited("config.remove-supplied-metadata")
    ResponseEntity<Void> remove(Caller caller, @PathVariable String namespace, @PathVariable String application) {
        return translated(noContent(() -> supply.remove(caller, name(namespace, application))));
    }

    private static Forecast.@Nullable Needs needs(@Nullable StartRequirements sent) {
        if (sent == null) {
            return null;
        }
        if (sent.properties() == null || sent.properties().stream().anyMatch(Objects::isNull)) {
            throw ProblemException.invalidArgument("requirements", null, "a list of properties");
        }
        return new Forecast.Needs(
                StartController.texts("items", sent.items()).stream().map(item -> ItemKey.parse(item).toString())
                        .toList(),
                StartController.texts("profiles", sent.profiles()), sent.properties().stream()
                        .map(one -> new Forecast.Required(one.name(), one.by(), one.through())).toList());
    }

    private static ApplicationName name(String namespace, String application) {
        return new ApplicationName(new NamespaceName(namespace), application);
    }

    private static Supplier<ResponseEntity<Void>> noContent(Runnable change) {
        return () -> {
            change.run();
            return ResponseEntity.noContent().build();
        };
    }

    private <T> T auditedIfNew(Caller caller, ApplicationName name, Supplier<T> call) {
        AuditContext.Act act = new AuditContext.Act(caller, "config.supply-metadata",
                Map.of("namespace", name.namespace().value(), "application", name.name()), MDC.get("requestId"));
        T result = translated(() -> AuditContext.during(act, call));
        if (act.isStored()) {
            audit.record(act, AuditLog.DONE);
        }
        return result;
    }

    private static <T> T translated(Supplier<T> call) {
        try {
            return call.get();
        } catch (MetadataSupplyException e) {
            String detail = String.valueOf(e.getMessage());
            throw new ProblemException(e.isBusy()
                    ? ProblemReport.of(ProblemKind.OVERLOADED, detail).withRetryAfter(RETRY_AFTER)
                    : ProblemReport.of(ProblemKind.CONFLICT, detail));
        }
    }
}
