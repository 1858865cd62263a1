package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClientGate;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.GitRevisions;
import dev.roster.server.config.apollo.AccessKeys;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.apollo.ApolloNamespaces;
import dev.roster.server.config.apollo.ApolloReleases;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.changeset.WorkingCopies;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.Labels;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.consul.EntryTransactions;
import dev.roster.server.kv.consul.StoredQueries;
import dev.roster.server.kv.consul.UserEvents;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.apollo.ApolloProperties;
import dev.roster.server.protocol.config.ConfigProperties;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.protocol.dns.DnsProperties;
import dev.roster.server.protocol.etcd.EtcdProperties;
import dev.roster.server.protocol.nacos.NacosProperties;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.zookeeper.ZooKeeperProperties;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;

/**
 * Loads the protocols' own configurations, and gives them their settings and the features that need the store, which
 * protocols must not see. The scan reads only {@code *Configuration} classes, to keep the start fast.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol
@ComponentScan(basePackages = "dev.roster.server.protocol", resourcePattern = "**/*Configuration.class")
class ProtocolFeatureConfiguration {
    private final ProtocolProperties protocols;

    ProtocolFeatureConfiguration(ProtocolProperties protocols) {
        this.protocols = protocols;
    }

    @Bean
    SharedSettings sharedSettings(RosterProperties roster, ServerProperties server, DataDirectory data) {
        return new SharedSettings(server.getAddress(), roster.security().enabled(), protocols.anonymousRole(),
                roster.check().allowUnverifiedTls(), protocols.consul().datacenter(),
                protocols.memoryBytes(Runtime.getRuntime().maxMemory()), data::scratch);
    }

    @Bean
    ApolloProperties apolloProperties() {
        return protocols.apollo();
    }

    @Bean
    ConfigProperties configProperties() {
        return protocols.config();
    }

    @Bean
    ConsulProperties consulProperties() {
        return protocols.consul();
    }

    @Bean
    DnsProperties dnsProperties() {
        return protocols.dns();
    }

    @Bean
    EtcdProperties etcdProperties() {
        return protocols.etcd();
    }

    @Bean
    NacosProperties nacosProperties() {
        return protocols.nacos();
    }

    @Bean
    ZooKeeperProperties zooKeeperProperties() {
        return protocols.zookeeper();
    }

    @Bean
    @ConditionalOnProtocol(Protocol.APOLLO)
    AccessKeys apolloAccessKeys(Store store, SecretVault vault, ClientGate gate) {
        return new AccessKeys(new StaleWithoutQuorum(store, gate), vault,
                new NamespaceName(protocols.apollo().keysNamespace()));
    }

    @Bean
    @ConditionalOnProtocol(Protocol.APOLLO)
    ApolloConfigs apolloConfigs(Store store, ConfigSecrets secrets, AccessKeys keys, CallPipelines gates,
            ClientGate gate) {
        return new ApolloConfigs(new StaleWithoutQuorum(store, gate), secrets, keys,
                gates.of(Protocol.APOLLO).namespace());
    }

    @Bean
    @ConditionalOnProtocol(Protocol.APOLLO)
    WorkingCopies apolloWorkingCopies(Store store, ChangeSets sets, ChangeSetPublisher publisher, InstantSource clock) {
        return new WorkingCopies(store, sets, publisher, clock, "Apollo open API");
    }

    @Bean
    @ConditionalOnProtocol(Protocol.APOLLO)
    ApolloNamespaces apolloNamespaces(Store store, WorkingCopies copies) {
        return new ApolloNamespaces(store, copies, new NamespaceName(protocols.apollo().namespace()));
    }

    @Bean
    @ConditionalOnProtocol(Protocol.APOLLO)
    ApolloReleases apolloReleases(Store store, WorkingCopies copies, ConfigReleases releases) {
        return new ApolloReleases(store, copies, releases, new NamespaceName(protocols.apollo().namespace()));
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONFIG)
    ConfigEnvironments configEnvironments(Store store, ConfigSecrets secrets,
            ConfigProperties properties, Optional<ConfigEnvironments.Decryption> key, GitRevisions revisions) {
        Labels labels = new Labels(new NamespaceName(properties.namespace()), properties.namespacesByLabel(),
                revisions);
        return new ConfigEnvironments(store, secrets, labels, key.orElse(null));
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    EntryTransactions entryTransactions(Store store, KeyQuota quota, Scans scans) {
        return new EntryTransactions(store, new NamespaceName(protocols.consul().namespace()), quota, scans);
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    StoredQueries consulStoredQueries(Store store, SecureRandom random) {
        return new StoredQueries(store, new NamespaceName(protocols.consul().namespace()), random::nextLong);
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    UserEvents consulUserEvents(Store store, SecureRandom random) {
        return new UserEvents(store, new NamespaceName(protocols.consul().namespace()), random::nextLong);
    }

    @Bean
    @ConditionalOnProtocol(Protocol.NACOS)
    NacosItems nacosItems(Store store, ConfigSecrets secrets, ClientGate gate) {
        return new NacosItems(new StaleWithoutQuorum(store, gate), secrets);
    }
}
