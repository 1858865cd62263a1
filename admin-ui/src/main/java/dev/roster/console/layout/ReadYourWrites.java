package dev.roster.console.layout;

import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Cookies;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.WebUtils;

/**
 * Shows users their own changes on a member whose replica lags. For a short time after a form was sent, which a cookie
 * marks, each page first waits for a read barrier. Unlike a revision in the cookie, that also covers writes with an
 * unknown outcome and a cluster that was rebuilt. Without a quorum the page is made from the replica as it is.
 */
@Component
final class ReadYourWrites implements HandlerInterceptor, WebMvcConfigurer {
    private static final Logger log = LoggerFactory.getLogger(ReadYourWrites.class);
    private static final String COOKIE = "ROSTER_CHANGED";
    /** Longer than a replica lags that still counts as ready. */
    private static final Duration LIFETIME = Duration.ofSeconds(10);
    /** The server itself would wait 8 s for a leader. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final Gateway gateway;

    ReadYourWrites(Gateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/console/**").excludePathPatterns("/console/assets/**");
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        if (request.getDispatcherType() == DispatcherType.REQUEST && authentication != null
                && authentication.getPrincipal() instanceof ConsoleUser user) {
            if (WebUtils.getCookie(request, COOKIE) != null) {
                catchUp(user);
            }
            if ("POST".equals(request.getMethod())) {
                response.addCookie(Cookies.ofConsole(COOKIE, "1", LIFETIME, request));
            }
        }
        return true;
    }

    private void catchUp(ConsoleUser user) {
        FutureTask<Boolean> barrier = new FutureTask<>(() -> gateway.api(user.token()).withoutRetries()
                .tell(ApiCall.get("/namespaces").query("consistency", "linearizable")), true);
        Thread.ofVirtual().name("console-catch-up").start(barrier);
        try {
            barrier.get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.debug("A page is made from a replica that may lag", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
