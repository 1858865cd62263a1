package dev.roster.server.protocol.etcd.v3.admin;

import dev.roster.server.backup.Backups;
import dev.roster.server.capacity.Reserve;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Peers;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.job.Job;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.etcd.EtcdAuthentication;
import dev.roster.server.protocol.etcd.EtcdAuthentication.SignIn;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.EtcdProperties;
import dev.roster.server.protocol.etcd.EtcdRoles;
import dev.roster.server.protocol.etcd.EtcdUsers;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Groups;
import dev.roster.server.security.LoginRequirements;
import dev.roster.server.security.Role;
import dev.roster.server.security.Tickets;
import dev.roster.server.security.Users;
import dev.roster.server.security.Users.PasswordRule;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** etcd's members, users and roles, and the administrative services of its v3 API. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.ETCD)
class EtcdAdminConfiguration {

    @Bean(initMethod = "open")
    ClientUrls etcdClientUrls(Peers peers, Ports ports) {
        return new ClientUrls(Protocol.ETCD.label(), peers, () -> ports.url(Protocol.ETCD));
    }

    @Bean
    Job etcdClientUrlJob(ClientUrls etcdClientUrls) {
        return Job.every("etcd-client-urls", Duration.ofSeconds(2), etcdClientUrls::refresh);
    }

    @Bean
    EtcdMembers etcdMembers(ClusterView cluster, Members members, ClientUrls etcdClientUrls) {
        return new EtcdMembers(cluster, members, etcdClientUrls);
    }

    @Bean
    EtcdRoles etcdRoles(CallPipelines gates, Groups groups, Grants grants, ReadFence fence) {
        return new EtcdRoles(gates.of(Protocol.ETCD).namespace(), groups, grants, fence);
    }

    @Bean
    EtcdUsers etcdUsers(Users users, EtcdRoles roles, ReadFence fence, EtcdProperties properties) {
        return new EtcdUsers(users, roles, fence,
                properties.allowWeakPasswords() ? PasswordRule.WEAK : PasswordRule.STRONG);
    }

    @Bean
    EtcdAuthentication etcdAuthentication(LoginRequirements logins, SharedSettings shared) {
        SignIn withSecurity = shared.anonymousRole() == Role.NONE ? SignIn.REQUIRED : SignIn.OPTIONAL;
        return new EtcdAuthentication(logins, shared.securityEnabled() ? withSecurity : SignIn.OFF);
    }

    @Bean
    EtcdService etcdAuthService(EtcdAuthentication authentication, EtcdUsers users, EtcdRoles roles, Tickets tickets,
            Headers headers) {
        return new AuthService(authentication, users, roles, tickets, headers);
    }

    @Bean
    EtcdService etcdClusterService(EtcdMembers members, ReadFence fence, Headers headers) {
        return new ClusterService(members, fence, headers);
    }

    @Bean
    EtcdService etcdMaintenanceService(CallPipelines gates, ClusterView cluster, UsageSurvey survey, Keys keys,
            Reserve reserve,
            Headers headers) {
        return new MaintenanceService(cluster, survey, new Alarms(cluster, survey, reserve::isFull), keys,
                Tree.keys(gates.of(Protocol.ETCD).namespace()), headers);
    }

    @Bean
    EtcdService etcdSnapshotService(Backups backups, SharedSettings shared, UsageSurvey survey) {
        return new SnapshotService(backups, shared.scratchFolder().apply("etcd"), () -> survey.own().state().used());
    }
}
