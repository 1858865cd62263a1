package dev.roster.server.web;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/** Bounds how many requests of one caller, and for one namespace, are worked on at the same time. Streams are counted while they begin, and then apart. */
final class ShareInterceptor implements HandlerInterceptor {
    private static final String HOLDER = ShareInterceptor.class.getName();

    private static final String NAMESPACE = HOLDER + ".namespace";

    private final CallerQuota requests;
    private final NamespaceLoad load;

    ShareInterceptor(CallerQuota requests, NamespaceLoad load) {
        this.requests = requests;
        this.load = load;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Optional<String> holder = CallerAuthentication.current().map(CallerQuota::holder);
        if (holder.isPresent() && request.getAttribute(HOLDER) == null) {
            requests.take(holder.get());
            request.setAttribute(HOLDER, holder.get());
            NamespaceName namespace = namespace(request);
            if (namespace != null) {
                request.setAttribute(NAMESPACE, load.take(namespace));
            }
        }
        return true;
    }

    @Override
    public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
            @Nullable Exception exception) {
        if (request.getAttribute(HOLDER) instanceof String holder) {
            request.removeAttribute(HOLDER);
            requests.give(holder);
        }
        if (request.getAttribute(NAMESPACE) instanceof Runnable given) {
            given.run();
        }
    }

    /** A name that is none is refused by the handler, with the reason. */
    private static @Nullable NamespaceName namespace(HttpServletRequest request) {
        try {
            return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                    && variables.get("namespace") instanceof String name ? new NamespaceName(name) : null;
        } catch (InvalidArgumentException e) {
            return null;
        }
    }
}
