package dev.roster.server.web;

import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;

/** Bounds how many requests of one caller, and for one namespace, are worked on at the same time. Streams are counted while they begin, and then apart. */
final class ConcurrencyInterceptor implements HandlerInterceptor {
    private static final String TAKEN = ConcurrencyInterceptor.class.getName();

    private final ConcurrencyLimits concurrency;

    ConcurrencyInterceptor(ConcurrencyLimits concurrency) {
        this.concurrency = concurrency;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getAttribute(TAKEN) == null) {
            CallerAuthentication.current().ifPresent(caller -> request.setAttribute(TAKEN,
                    concurrency.takeRequest(caller, ApiPaths.variables(request).get("namespace"))));
        }
        return true;
    }

    @Override
    public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
            @Nullable Exception exception) {
        if (request.getAttribute(TAKEN) instanceof Runnable taken) {
            request.removeAttribute(TAKEN);
            taken.run();
        }
    }
}
