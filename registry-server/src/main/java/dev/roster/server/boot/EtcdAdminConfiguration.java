package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Peers;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.Gates;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.EtcdRoles;
import dev.roster.server.protocol.etcd.EtcdUsers;
import dev.roster.server.protocol.etcd.EtcdUsers.SignIn;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Groups;
import dev.roster.server.security.Role;
import dev.roster.server.security.Users;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Members, users and roles as etcd's clients know them. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.ETCD)
class EtcdAdminConfiguration {

    @Bean(initMethod = "open")
    ClientUrls etcdClientUrls(Peers peers, Ports ports) {
        return new ClientUrls(Protocol.ETCD.label(), peers, () -> ports.url(Protocol.ETCD));
    }

    @Bean
    Ticker etcdClientUrlTicker(ClientUrls etcdClientUrls) {
        return new Ticker("etcd-client-urls", etcdClientUrls::refresh, Duration.ofSeconds(2));
    }

    @Bean
    EtcdMembers etcdMembers(ClusterView cluster, Members members, ClientUrls etcdClientUrls) {
        return new EtcdMembers(cluster, members, etcdClientUrls);
    }

    @Bean
    EtcdRoles etcdRoles(Gates gates, Groups groups, Grants grants, ReadFence fence) {
        return new EtcdRoles(gates.of(Protocol.ETCD).namespace(), groups, grants, fence);
    }

    @Bean
    EtcdUsers etcdUsers(Users users, EtcdRoles roles, ReadFence fence, RosterProperties roster,
            ProtocolProperties protocols) {
        SignIn withSecurity = protocols.anonymousRole() == Role.NONE ? SignIn.REQUIRED : SignIn.OPTIONAL;
        return new EtcdUsers(users, roles, fence, roster.security().enabled() ? withSecurity : SignIn.OFF);
    }
}
