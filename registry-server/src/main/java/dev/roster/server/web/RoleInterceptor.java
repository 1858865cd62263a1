package dev.roster.server.web;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.TokenUses;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/** Decides, in this one place, whether the role of a caller is enough for a handler. */
final class RoleInterceptor implements HandlerInterceptor {
    private final TokenUses uses;

    RoleInterceptor(TokenUses uses) {
        this.uses = uses;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method && !isSpringsOwn(method)) {
            RequiresRole rule = method.getMethodAnnotation(RequiresRole.class);
            if (rule != null) {
                check(caller(), rule, ApiPaths.variables(request).get("namespace"));
            } else if (!method.hasMethodAnnotation(OpenToAll.class)) {
                throw new IllegalStateException("no role declared for " + method);
            }
        }
        return true;
    }

    /** What the caller may do to one thing is decided by the feature, which knows it; here those are refused who may do nothing of the kind. */
    void check(Caller caller, RequiresRole rule, @Nullable String namespace) {
        if (namespace != null) {
            NamespaceName where = new NamespaceName(namespace);
            caller.requireSomewhere(rule.value(), where, null);
            uses.note(caller, rule.value(), where);
        } else {
            if (!rule.anywhere() || !caller.rights().highest().includes(rule.value())) {
                caller.require(rule.value(), AccessScope.EVERYWHERE);
            }
            uses.note(caller, rule.value(), null);
        }
    }

    /** Spring answers {@code OPTIONS} by a handler of its own, which tells the methods of a path and nothing else. */
    private static boolean isSpringsOwn(HandlerMethod method) {
        return method.getBeanType().getPackageName().startsWith("org.springframework.web.");
    }

    private static Caller caller() {
        return CallerAuthentication.current()
                .orElseThrow(() -> new UnauthenticatedException("Valid credentials are needed"));
    }
}
