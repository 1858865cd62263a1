package dev.roster.server.web;

import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.AdmissionPipeline.Admission;
import dev.roster.server.admission.Call;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.AuditLog;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;

/** Takes servlet requests through the {@link AdmissionPipeline}. */
record AdmissionInterceptor(AdmissionPipeline pipeline, ProblemResolver problems) implements HandlerInterceptor {
    private static final String ADMISSION = AdmissionInterceptor.class.getName();

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        String pattern = ApiPaths.pattern(request);
        Map<String, String> variables = ApiPaths.variables(request);
        // The second dispatch of an asynchronous result still holds the quota of the first.
        Admission admission = request.getAttribute(ADMISSION) instanceof Admission held
                ? held
                : pipeline.admit(new Call(Call.API, pattern, CallerAuthentication.current().orElse(null),
                        variables.get("namespace"),
                        HandlerRules.policy(handler, HandlerRules.kind(request.getMethod(), pattern))));
        try {
            admission.enter(variables, RequestIdFilter.of(request));
        } catch (RuntimeException | Error e) {
            // Spring skips afterCompletion of an interceptor that throws.
            admission.close(problems.report(e).kind().code());
            throw e;
        }
        request.setAttribute(ADMISSION, admission);
        return true;
    }

    @Override
    public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
            @Nullable Exception exception) {
        String problem = exception == null ? ProblemWriter.codeOf(request) : ProblemKind.INTERNAL_ERROR.code();
        if (request.getAttribute(ADMISSION) instanceof Admission admission) {
            request.removeAttribute(ADMISSION);
            admission.close(problem == null ? AuditLog.DONE : problem);
        }
    }
}
