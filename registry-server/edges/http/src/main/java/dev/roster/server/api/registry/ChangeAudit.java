package dev.roster.server.api.registry;

import dev.roster.server.registry.OperatorActions.Changes;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Audits each instance that an operator changes, with its state before and after. */
@Component
final class ChangeAudit {
    private final AuditLog audit;

    ChangeAudit(AuditLog audit) {
        this.audit = audit;
    }

    void record(Caller caller, Changes changes) {
        record(caller, changes, "");
    }

    /** Audits with an explicit reason, instead of the one stored in the instance. */
    void record(Caller caller, Changes changes, String reason) {
        changes.changes().forEach(change -> {
            InstanceKey key = change.before().key();
            Map<String, String> target = new LinkedHashMap<>();
            target.put("id", key.id().value());
            target.put("namespace", key.service().namespace().value());
            target.put("service", key.service().name().value());
            target.put("before", state(change.before()));
            target.put("after", state(change.after()));
            String why = reason.isEmpty() ? reason(change.after()) : reason;
            if (!why.isEmpty()) {
                target.put("reason", why);
            }
            audit.record(caller, "instance.change", target, "done");
        });
    }

    private static String reason(@Nullable RegisteredInstance instance) {
        if (instance == null) {
            return "";
        }
        HostMaintenance maintenance = instance.interventions().maintenance();
        OperatorOverride override = instance.interventions().override();
        return maintenance != null ? maintenance.reason() : override == null ? "" : override.reason();
    }

    private static String state(@Nullable RegisteredInstance instance) {
        if (instance == null) {
            return "removed";
        }
        StringBuilder text = new StringBuilder(64).append(instance.status().label()).append(", weight ")
                .append(instance.weight());
        OperatorOverride override = instance.interventions().override();
        if (override != null && !override.metadata().isEmpty()) {
            text.append(", metadata ").append(override.metadata());
        }
        return text.toString();
    }
}
