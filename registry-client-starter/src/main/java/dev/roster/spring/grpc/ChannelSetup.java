package dev.roster.spring.grpc;

import dev.roster.spring.calls.GrpcCalls;
import dev.roster.spring.calls.OutlierDetector;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.lane.RosterLaneProperties;
import dev.roster.spring.loadbalancer.InstanceChoosers;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolverRegistry;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/**
 * Connects each new channel to this application's view of Roster, and selects Roster's policy for those with its target.
 * The resolver cannot select the policy: its service config would replace the application's, with its retries.
 */
final class ChannelSetup<T extends ManagedChannelBuilder<T>> implements GrpcChannelBuilderCustomizer<T> {
    static {
        NameResolverRegistry.getDefaultRegistry().register(new RosterResolverProvider());
        LoadBalancerRegistry.getDefaultRegistry().register(new RosterBalancer.Provider());
    }

    private final ApplicationContext context;

    ChannelSetup(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void customize(String name, T builder) {
        ResolverUpdates updates = context.getBeanProvider(ResolverUpdates.class).getIfUnique();
        if (updates == null) {
            return;
        }
        Environment environment = context.getEnvironment();
        InstanceChoosers choosers = context.getBeanProvider(InstanceChoosers.class).getIfUnique();
        ChannelSources.Routing routing = null;
        if (choosers != null && targetOf(name, environment).startsWith(RosterResolverProvider.SCHEME + ":")) {
            RosterLaneProperties lanes = RosterLaneProperties.of(environment);
            OutlierDetector outliers = context.getBean(OutlierDetector.class);
            routing = new ChannelSources.Routing(service -> choosers.chooser(service, environment, outliers),
                    context.getBean(GrpcCalls.class), lanes.enabled());
            builder.defaultLoadBalancingPolicy(RosterBalancer.POLICY).intercept(new CallState.Interceptor(lanes));
        }
        builder.setNameResolverArg(ChannelSources.KEY, new ChannelSources(context.getBean(ServiceView.class), updates,
                host -> List.of(InetAddress.getAllByName(host)), choosers != null, routing));
    }

    /** Spring gRPC passes only the channel's name. Before 1.1, its properties are {@code channels} and {@code address}. */
    private static String targetOf(String name, Environment environment) {
        if (name.contains(":")) {
            return environment.resolvePlaceholders(name);
        }
        String key = name.contains(".") ? "[" + name + "]" : "." + name;
        Binder binder = Binder.get(environment);
        return Stream.of("channel" + key + ".target", "channels" + key + ".address", "default-channel.address")
                .map(property -> ConfigurationPropertyName.adapt("spring.grpc.client." + property, '.'))
                .map(property -> binder.bind(property, Bindable.of(String.class)).orElse(null))
                .filter(Objects::nonNull).findFirst().orElse(name);
    }
}
