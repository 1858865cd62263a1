package dev.roster.server.protocol.config;

import dev.roster.server.argument.Secret;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.port.Routes;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The API of Spring Cloud Config server. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.CONFIG)
class ConfigServerConfiguration {

    @Bean
    Routes configServerRoutes(CallPipelines gates, ConfigEnvironments environments, ClusterView cluster,
            FairCpuExecutor heavy,
            MeterRegistry meters, InstantSource clock, Optional<CipherKey> key) {
        ResponseCache answers = new ResponseCache(environments, () -> cluster.state().caughtUp(), heavy, meters);
        return new Routes(Protocol.CONFIG, List.of(),
                Map.of("/", new ConfigServerHandler(gates.of(Protocol.CONFIG), answers, key.orElse(null), clock)));
    }

    @Bean
    @Nullable
    CipherKey configServerKey(ConfigProperties properties) {
        Secret key = properties.encryptKey();
        try {
            return key == null || key.value().isBlank() ? null : new CipherKey(key.value(), properties.encryptSalt());
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("roster.protocol.config." + e.getMessage() + ".",
                    "Give the encrypt.key of the Config server, or the private key from its key store.");
        }
    }
}
