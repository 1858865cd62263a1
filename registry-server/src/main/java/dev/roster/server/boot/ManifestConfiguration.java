package dev.roster.server.boot;

import dev.roster.api.manifest.ApplyRequest;
import dev.roster.server.admission.CatchUp;
import dev.roster.server.backup.Restoration;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.FirstAdminTask;
import dev.roster.server.manifest.Manifests;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.settings.DeploymentProperties;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Manifests, and the one that the deployment gives the members. */
@Configuration(proxyBeanMethods = false)
@Import(Manifests.class)
class ManifestConfiguration {

    private static final String PROPERTY = "roster.deployment.manifest";

    /** Runs once, and after each restore. Waits for the first admin, who is only created while there is no other user. */
    @Bean
    @ConditionalOnProperty(PROPERTY)
    Job deploymentManifestJob(DeploymentProperties deployment, Manifests manifests, CatchUp catchUp,
            Restoration restoration,
            Optional<FirstAdminTask> firstAdmin) {
        Caller caller = new Caller("(deployment)", Role.ADMIN, Caller.Means.NONE, "", null);
        String text = Objects.requireNonNullElse(deployment.manifest(), "");
        ApplyRequest request = new ApplyRequest(Map.of(PROPERTY, text), "deployment", true, false, null);
        AtomicLong appliedAfter = new AtomicLong(-1);
        return Job.every("deployment-manifest", Duration.ofSeconds(5), () -> {
            try {
                long restored = restoration.lastRevision();
                manifests.applyDeployment(caller, request);
                appliedAfter.set(restored);
            } catch (ProblemException e) {
                throw new IllegalStateException(PROPERTY + ": " + e.report().detail() + e.report().violations().stream()
                        .map(one -> "\n" + (one.line() == null ? "" : "line " + one.line() + ": ") + one.expected())
                        .collect(Collectors.joining()), e);
            }
        }).leaderOnly().onlyIf(
                () -> !text.isBlank() && appliedAfter.get() != restoration.lastRevision() && catchUp.isReached()
                        && firstAdmin.map(FirstAdminTask::isSettled).orElse(true));
    }
}
