package dev.roster.server.kubernetes;

import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutCause;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last report of a controller.
 *
 * @param lease has no keys, and expires when the reports stop
 * @param silentSince null until the leader notices that expiry
 */
record StoredReport(LeaseId lease, @Nullable Instant silentSince, String reportedBy, ControllerReport report) {

    private static final int VERSION = 1;

    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).fixed(lease.value()).optionalInstant(silentSince).text(reportedBy)
                .text(report.replica()).optionalText(report.version())
                .optionalInstant(report.kubernetesUnreachableSince()).texts(report.problems())
                .count(report.rollouts().size());
        report.rollouts().forEach(one -> writer.text(one.kubernetesNamespace()).text(one.deployment()).text(one.item())
                .number(one.version()).choice(one.cause()).choice(one.state()).instant(one.startedAt())
                .number(one.replicas()).number(one.updatedReplicas()).number(one.availableReplicas())
                .optionalText(one.message()));
        return writer.toValue();
    }

    static StoredReport read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        StoredReport stored = new StoredReport(new LeaseId(reader.fixed("lease")),
                reader.optionalInstant("silentSince"),
                reader.text("reportedBy"), new ControllerReport(reader.text("replica"), reader.optionalText("version"),
                        reader.optionalInstant("unreachableSince"), reader.texts("problems"), readRollouts(reader)));
        reader.end();
        return stored;
    }

    private static List<DeploymentRollout> readRollouts(ValueReader reader) {
        List<DeploymentRollout> rollouts = new ArrayList<>();
        for (int left = reader.count("rollouts"); left > 0; left--) {
            rollouts.add(new DeploymentRollout(reader.text("namespace"), reader.text("deployment"), reader.text("item"),
                    reader.number("version"), reader.choice("cause", RolloutCause.class),
                    reader.choice("state", RolloutState.class), reader.instant("startedAt"),
                    (int) reader.number("replicas"), (int) reader.number("updated"), (int) reader.number("available"),
                    reader.optionalText("message")));
        }
        return rollouts;
    }
}
