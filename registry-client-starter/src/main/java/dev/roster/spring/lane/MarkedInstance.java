package dev.roster.spring.lane;

import dev.roster.routing.Lanes;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * An instance that is offered for a request of a lane. Spring's request transformers get no Reactor context, so the
 * chosen instance tells them the lane. Not for applications.
 *
 * @param instance of the lane or of the baseline
 */
public record MarkedInstance(ServiceInstance instance, String lane) implements ServiceInstance {

    @Override
    public String getServiceId() {
        return Lanes.baselineOf(instance.getServiceId());
    }

    @Override
    public @Nullable String getInstanceId() {
        return instance.getInstanceId();
    }

    @Override
    public String getHost() {
        return instance.getHost();
    }

    @Override
    public int getPort() {
        return instance.getPort();
    }

    @Override
    public boolean isSecure() {
        return instance.isSecure();
    }

    @Override
    public URI getUri() {
        return instance.getUri();
    }

    @Override
    public @Nullable Map<String, String> getMetadata() {
        return instance.getMetadata();
    }

    @Override
    public @Nullable String getScheme() {
        return instance.getScheme();
    }
}
