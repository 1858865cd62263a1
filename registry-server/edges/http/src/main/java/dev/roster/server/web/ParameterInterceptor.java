package dev.roster.server.web;

import dev.roster.internal.NearestName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/** Rejects query parameters that a handler does not declare, and passes on confirmations. */
final class ParameterInterceptor implements HandlerInterceptor {
    private final ConcurrentHashMap<Method, KnownParameters> known = new ConcurrentHashMap<>();

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method) {
            Map<String, String[]> given = given(request);
            // A form sent in place of JSON is rejected later, when the body is read.
            if (request.getQueryString() != null || !takesBody(method)) {
                known.computeIfAbsent(method.getMethod(), _ -> KnownParameters.of(method)).check(given);
            }
            if (method.hasMethodAnnotation(Confirmable.class)) {
                AuditContext.confirm(List.of(given.getOrDefault(Confirmable.PARAMETER, new String[0])));
            }
        }
        return true;
    }

    private static boolean takesBody(HandlerMethod method) {
        return Arrays.stream(method.getMethodParameters())
                .anyMatch(parameter -> parameter.hasParameterAnnotation(RequestBody.class));
    }

    /** Includes form parameters, which may be unreadable. */
    private static Map<String, String[]> given(HttpServletRequest request) {
        try {
            return request.getParameterMap();
        } catch (IllegalStateException e) {
            throw new ProblemException(WebProblems.unreadableParameters());
        }
    }

    /** The query parameters in a handler's signature. Ignoring a misspelled one would return the wrong data. */
    static final class KnownParameters {
        private static final DefaultParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();

        /** Whether each may be given several times, by name. */
        private final Map<String, Boolean> repeated = new TreeMap<>();

        private KnownParameters() {}

        static KnownParameters of(HandlerMethod handler) {
            KnownParameters known = new KnownParameters();
            for (MethodParameter parameter : handler.getMethodParameters()) {
                parameter.initParameterNameDiscovery(NAMES);
                known.repeated.putAll(of(parameter));
            }
            if (handler.hasMethodAnnotation(Confirmable.class)) {
                known.repeated.put(Confirmable.PARAMETER, true);
            }
            return known;
        }

        private static Map<String, Boolean> of(MethodParameter parameter) {
            RequestParam one = parameter.getParameterAnnotation(RequestParam.class);
            if (one == null) {
                return ApiArguments.parametersOf(parameter.getParameterType());
            }
            String name = one.name().isEmpty() ? Objects.requireNonNull(parameter.getParameterName()) : one.name();
            return Map.of(name, Collection.class.isAssignableFrom(parameter.getParameterType()));
        }

        /** Rejects unknown parameters, and repeated ones that take a single value. */
        void check(Map<String, String[]> given) {
            given.forEach((name, values) -> {
                Boolean several = repeated.get(name);
                if (several == null) {
                    throw new ProblemException(unknown(name));
                }
                if (!several && values.length > 1) {
                    throw ProblemException.invalidArgument(name, values.length + " values", "one value");
                }
            });
        }

        /** The value is left out, because it may be a secret. */
        private ProblemReport unknown(String name) {
            String told = ProblemReport.cut(name);
            String nearest = NearestName.among(repeated.keySet(), name).map(known -> "; the nearest is " + known)
                    .orElse("");
            return ProblemReport
                    .of(ProblemKind.INVALID_ARGUMENT, told + ": there is no such query parameter here" + nearest)
                    .withViolation(told, null, repeated.isEmpty()
                            ? "no query parameters"
                            : "one of the query parameters " + String.join(", ", repeated.keySet()));
        }
    }
}
