package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.MemberChangeAudit;
import dev.roster.server.lifecycle.MemberRejoin;
import dev.roster.server.security.AuditLog;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.DeploymentProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.trust.MasterKeys;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Automates membership changes for deployments that scale by replica count. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DeploymentProperties.class)
class DeploymentConfiguration {

    @Bean
    MemberRejoin readmission(RosterProperties properties, DeploymentProperties deployment, DataDirectory data) {
        return MemberRejoin.open(data.path(), properties.cluster().joinsByItself() ? deployment.podUid() : null);
    }

    /** A generated master key is retired only once other members join, so a downgrade works until then. */
    @Bean
    @ConditionalOnBooleanProperty("roster.cluster.joins-by-itself")
    Job deploymentJob(RosterProperties properties, DataDirectory data, ClusterView cluster,
            MemberRejoin readmission, KeyRotation rotation, AuditLog audit) {
        MemberChangeAudit changes = new MemberChangeAudit(audit);
        Set<String> own = MasterKeys.madeAlone(properties, data.path()).stream().map(MasterKey::id)
                .collect(Collectors.toSet());
        AtomicBoolean retired = new AtomicBoolean(own.isEmpty());
        return Job.every("deployment", Duration.ofSeconds(1), () -> {
            ClusterView.ClusterState state = cluster.state();
            readmission.takesPart();
            changes.look(state);
            if (!retired.get() && state.members().size() > 1) {
                retired.set(rotation.retire(own));
            }
        }).onlyIf(() -> cluster.state().isReady());
    }
}
