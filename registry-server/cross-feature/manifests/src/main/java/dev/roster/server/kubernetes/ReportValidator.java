package dev.roster.server.kubernetes;

import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.server.argument.InvalidArgumentException;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rejects an invalid report with {@link InvalidArgumentException}, and truncates the free text of a valid one. */
final class ReportValidator {

    private static final Pattern NAME = Pattern.compile("[!-~]{1,255}");
    private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

    private ReportValidator() {}

    static ControllerReport validate(ControllerReport sent) {
        InvalidArgumentException.checkRange("problems", sent.problems().size(), 0, ControllerReport.MAX_PROBLEMS);
        InvalidArgumentException.checkRange("rollouts", sent.rollouts().size(), 0, ControllerReport.MAX_ROLLOUTS);
        Instant unreachable = sent.kubernetesUnreachableSince();
        return new ControllerReport(name("replica", sent.replica()),
                sent.version() == null ? null : name("version", sent.version()),
                unreachable == null ? null : time("kubernetesUnreachableSince", unreachable),
                sent.problems().stream().map(ReportValidator::text).toList(),
                sent.rollouts().stream().map(ReportValidator::rollout).toList());
    }

    private static DeploymentRollout rollout(DeploymentRollout sent) {
        if (sent.cause() == null) {
            throw new InvalidArgumentException("rollouts.cause", null, "properties or files");
        }
        if (sent.state() == null) {
            throw new InvalidArgumentException("rollouts.state", null, "progressing, complete or failed");
        }
        if (sent.version() < 0) {
            throw new InvalidArgumentException("rollouts.version", sent.version(), "a version of the item");
        }
        return new DeploymentRollout(name("rollouts.kubernetesNamespace", sent.kubernetesNamespace()),
                name("rollouts.deployment", sent.deployment()), name("rollouts.item", sent.item()), sent.version(),
                sent.cause(), sent.state(), time("rollouts.startedAt", sent.startedAt()),
                count("rollouts.replicas", sent.replicas()), count("rollouts.updatedReplicas", sent.updatedReplicas()),
                count("rollouts.availableReplicas", sent.availableReplicas()),
                sent.message() == null ? null : text(sent.message()));
    }

    private static String name(String field, @Nullable String name) {
        if (name == null || !NAME.matcher(name).matches()) {
            throw new InvalidArgumentException(field, name, "1 to 255 ASCII characters without spaces");
        }
        return name;
    }

    private static int count(String field, int count) {
        InvalidArgumentException.checkRange(field, count, 0, Integer.MAX_VALUE);
        return count;
    }

    private static Instant time(String field, @Nullable Instant time) {
        if (time == null || time.isBefore(Instant.EPOCH) || time.isAfter(LATEST)) {
            throw new InvalidArgumentException(field, time, "a time between 1970 and 2200");
        }
        return time;
    }

    private static String text(String text) {
        int[] kept = text.codePoints().limit(ControllerReport.MAX_TEXT).toArray();
        return new String(kept, 0, kept.length).replaceAll("\\p{C}", " ");
    }
}
