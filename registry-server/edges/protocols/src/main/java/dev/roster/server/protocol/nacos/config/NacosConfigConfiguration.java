package dev.roster.server.protocol.nacos.config;

import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ThreadFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configuration for Nacos' clients. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.NACOS)
class NacosConfigConfiguration {

    @Bean
    Calls nacosListenerEndpoints(NacosItems items, ProtocolReaders readers) {
        return new ListenerEndpoints(items, readers);
    }

    @Bean
    Calls nacosConfigCalls(NacosItems items, ConfigReleases releases, GrayReleases grays, ItemSignals signals,
            FairCpuExecutor heavy, MeterRegistry meters, CallPipelines gates) {
        ThreadFactory readers = Thread.ofVirtual().name("nacos-config").factory();
        NacosBetas betas = new NacosBetas(releases, grays);
        return new ConfigCalls(items, new NacosPublisher(releases, items, betas), betas, signals, heavy,
                task -> readers.newThread(task).start(), meters, gates.of(Protocol.NACOS));
    }
}
