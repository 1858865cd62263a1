package dev.roster.spring.grpc;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** Creates the resolvers of the scheme {@code roster}. */
final class RosterResolverProvider extends NameResolverProvider {
    static final String SCHEME = "roster";

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        if (!SCHEME.equals(target.getScheme())) {
            return null;
        }
        String path = target.getPath();
        if (target.getAuthority() != null || target.getQuery() != null || path == null || !path.matches("/[\\w.-]+")) {
            throw new IllegalArgumentException("gRPC target: expected roster:///SERVICE with three slashes and no"
                    + " port, such as roster:///orders, got '" + target + "'");
        }
        String service = path.substring(1);
        ChannelSources sources = args.getArg(ChannelSources.KEY);
        return sources == null ? new Unconnected(service) : new RosterResolver(service, sources, args);
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** The provider with the highest priority gets every target without a scheme. That must stay DNS, which has 5. */
    @Override
    protected int priority() {
        return 1;
    }

    private static final class Unconnected extends NameResolver {
        private final String service;

        Unconnected(String service) {
            this.service = service;
        }

        @Override
        public String getServiceAuthority() {
            return service;
        }

        @Override
        public void start(Listener2 listener) {
            listener.onError(Status.UNAVAILABLE.withDescription("Cannot resolve roster:///" + service
                    + ". Create the channel with Spring gRPC's GrpcChannelFactory, and keep roster.client.enabled,"
                    + " roster.discovery.enabled and spring.cloud.discovery.enabled on"));
        }

        @Override
        public void shutdown() {}
    }
}
