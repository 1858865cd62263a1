package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.Labels;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.config.CipherKey;
import dev.roster.server.protocol.config.ConfigServerHandler;
import dev.roster.server.protocol.config.ResponseCache;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.settings.ConfigProperties;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.Secret;
import dev.roster.server.settings.StartRefusedException;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The API of Spring Cloud Config server. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.CONFIG)
class ConfigServerConfiguration {

    private final ConfigProperties properties;
    private final @Nullable CipherKey key;

    ConfigServerConfiguration(ProtocolProperties protocols) {
        this.properties = protocols.config();
        this.key = key(properties);
    }

    @Bean
    ConfigEnvironments configEnvironments(Store store, EffectiveConfigs effective, ConfigSecrets secrets) {
        Labels labels = new Labels(new NamespaceName(properties.namespace()), properties.namespacesByLabel());
        return new ConfigEnvironments(store, effective, secrets, labels, key);
    }

    @Bean
    Routes configServerRoutes(CallPipelines gates, ConfigEnvironments environments, ClusterView cluster,
            FairCpuExecutor heavy,
            MeterRegistry meters, InstantSource clock) {
        ResponseCache answers = new ResponseCache(environments, () -> cluster.state().caughtUp(), heavy, meters);
        return new Routes(Protocol.CONFIG, List.of(),
                Map.of("/", new ConfigServerHandler(gates.of(Protocol.CONFIG), answers, key, clock)));
    }

    private static @Nullable CipherKey key(ConfigProperties properties) {
        Secret key = properties.encryptKey();
        try {
            return key == null || key.value().isBlank() ? null : new CipherKey(key.value(), properties.encryptSalt());
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("roster.protocol.config." + e.getMessage() + ".",
                    "Give the encrypt.key of the Config server, or the private key from its key store.");
        }
    }
}
