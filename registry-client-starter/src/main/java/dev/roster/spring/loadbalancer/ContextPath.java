package dev.roster.spring.loadbalancer;

import dev.roster.spring.discovery.InstanceMetadata;
import dev.roster.spring.discovery.RosterServiceInstance;
import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Puts the context path of the chosen instance before the path of a call. */
final class ContextPath {

    /** Anybody who registers writes metadata: only a plain path counts. */
    private static final Pattern PLAIN = Pattern.compile("(/[\\w~-][\\w.~-]*){1,32}");

    private ContextPath() {}

    /** Returns the URI below the context path. One that is there already stays, so that callers may write the path themselves. */
    static URI apply(@Nullable ServiceInstance instance, URI uri) {
        String context = instance instanceof RosterServiceInstance
                ? InstanceMetadata.find(instance, InstanceMetadata.CONTEXT_PATH)
                : null;
        if (context == null || !PLAIN.matcher(context).matches()
                || (uri.getRawPath() + "/").startsWith(context + "/")) {
            return uri;
        }
        String origin = uri.getScheme() + "://" + uri.getRawAuthority();
        return URI.create(
                origin + context + (uri.getRawPath().isEmpty() ? "/" : "") + uri.toString().substring(origin.length()));
    }
}
