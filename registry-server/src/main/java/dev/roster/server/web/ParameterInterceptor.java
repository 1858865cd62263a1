package dev.roster.server.web;

import dev.roster.server.argument.NearestName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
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

/** Refuses query parameters that a handler does not know, in this one place. */
final class ParameterInterceptor implements HandlerInterceptor {
    private final ConcurrentHashMap<Method, KnownParameters> known = new ConcurrentHashMap<>();

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method) {
            Map<String, String[]> given = given(request);
            // Who sends a form instead of JSON is told so by those who read the body.
            if (request.getQueryString() != null || !takesBody(method)) {
                known.computeIfAbsent(method.getMethod(), _ -> KnownParameters.of(method)).check(given);
            }
        }
        return true;
    }

    private static boolean takesBody(HandlerMethod method) {
        return Arrays.stream(method.getMethodParameters())
                .anyMatch(parameter -> parameter.hasParameterAnnotation(RequestBody.class));
    }

    /** Those of a form are parameters, too, and may be unreadable. */
    private static Map<String, String[]> given(HttpServletRequest request) {
        try {
            return request.getParameterMap();
        } catch (IllegalStateException e) {
            throw new ProblemException(WebProblems.unreadableParameters());
        }
    }

    /**
     * The query parameters that a handler takes, as its signature has them. Others are refused: whoever has misspelt one does not get
     * what they asked for.
     */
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

        /**
         * Refuses a request that has others, or one of them too often.
         *
         * @param given values by name
         */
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

        /** The value is not told: nobody knows what it is. */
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
