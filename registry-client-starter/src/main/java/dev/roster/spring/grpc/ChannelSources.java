package dev.roster.spring.grpc;

import dev.roster.spring.calls.GrpcCalls;
import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.loadbalancer.InstanceChooser;
import io.grpc.NameResolver;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a channel needs from its application.
 *
 * @param expectsRules whether the application wants Roster's choice of instances
 * @param routing null if Roster's policy was not selected for the channel
 */
record ChannelSources(ServiceView view, ResolverUpdates updates, HostAddresses.Dns dns, boolean expectsRules,
        @Nullable Routing routing) {
    static final NameResolver.Args.Key<ChannelSources> KEY = NameResolver.Args.Key.create("roster");

    /** @param choosers by service; may block briefly */
    record Routing(Function<String, InstanceChooser> choosers, GrpcCalls calls, boolean lanes) {}
}
