package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * Writes calls of {@link Audited} handlers to the audit log, with what came of them, and says of {@link NotAudited} ones that
 * they need no entry. Others can change nothing.
 */
final class AuditInterceptor implements HandlerInterceptor {
    private final AuditLog audit;

    AuditInterceptor(AuditLog audit) {
        this.audit = audit;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method) {
            begin(method.getMethod(), CallerAuthentication.current().orElse(null), ApiPaths.variables(request));
        }
        return true;
    }

    /**
     * Says for whom this thread calls a handler, so that what that changes is stored with its entry.
     *
     * @param caller null if nobody is known
     * @param target the variables of the path
     */
    static void begin(Method handler, @Nullable Caller caller, Map<String, String> target) {
        Audited audited = handler.getAnnotation(Audited.class);
        if (audited != null && caller != null) {
            AuditContext.begin(caller, audited.value(), target, MDC.get(RequestIdFilter.MDC_KEY));
        } else if (handler.isAnnotationPresent(NotAudited.class)) {
            AuditContext.beginWithoutEntry();
        }
    }

    @Override
    public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
            @Nullable Exception exception) {
        Audited audited = handler instanceof HandlerMethod method ? method.getMethodAnnotation(Audited.class) : null;
        if (audited != null) {
            String problem = exception == null ? ProblemWriter.codeOf(request) : ProblemKind.INTERNAL_ERROR.code();
            AuditContext.current().ifPresent(act -> audit.record(act, problem == null ? AuditLog.DONE : problem));
        }
        AuditContext.end();
    }
}
