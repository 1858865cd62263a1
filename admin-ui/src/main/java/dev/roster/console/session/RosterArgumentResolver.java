package dev.roster.console.session;

import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

/** Gives controllers {@link ConsoleUser}, {@link ConsoleSession}, {@link Rights} and {@link Api} in that user's name as parameters. */
final class RosterArgumentResolver implements HandlerMethodArgumentResolver {
    private final Gateway gateway;

    RosterArgumentResolver(Gateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType() == Api.class
                || parameter.getParameterType() == Rights.class || parameter.getParameterType() == ConsoleSession.class
                || parameter.getParameterType() == WayBack.class
                || (parameter.getParameterType() == ConsoleUser.class
                        && parameter.getParameterAnnotations().length == 0);
    }

    @Override
    public Object resolveArgument(MethodParameter parameter, @Nullable ModelAndViewContainer container,
            NativeWebRequest request, @Nullable WebDataBinderFactory binders) {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        if (authentication == null || !(authentication.getPrincipal() instanceof ConsoleUser user)) {
            throw new IllegalStateException("no signed-in user; is the path outside the console's filter chain?");
        }
        if (parameter.getParameterType() == Rights.class) {
            return PresentRights.require(user,
                    Objects.requireNonNull(request.getNativeRequest(HttpServletRequest.class)),
                    gateway);
        }
        if (parameter.getParameterType() == WayBack.class) {
            return Objects.requireNonNull(Objects.requireNonNull(container).getDefaultModel().get("wayBack"));
        }
        if (parameter.getParameterType() == ConsoleSession.class) {
            return ConsoleSession.of(Objects.requireNonNull(request.getNativeRequest(HttpServletRequest.class)))
                    .orElseThrow();
        }
        return parameter.getParameterType() == Api.class ? gateway.api(user.token()) : user;
    }
}
