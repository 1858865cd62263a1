package dev.roster.server.web;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Caller;
import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

/**
 * Resolves the common handler arguments: {@link Caller}, {@link ReadOptions}, {@link PageQuery} and {@link FromQuery}
 * records.
 */
final class ApiArguments implements HandlerMethodArgumentResolver {
    static final String MIN_REVISION_HEADER = "Roster-Min-Revision";

    private static final String CONSISTENCY = "consistency";
    private static final String LIMIT = "limit";
    private static final String CURSOR = "cursor";

    private final Map<Class<?>, QueryRecord> records = new ConcurrentHashMap<>();

    /** The reflection data of a {@link FromQuery} record, which the JDK does not cache. */
    private record QueryRecord(List<RecordComponent> components, Constructor<?> constructor) {

        static QueryRecord of(Class<?> type) {
            return new QueryRecord(List.of(type.getRecordComponents()), BeanUtils.getResolvableConstructor(type));
        }

        Object read(Function<String, String @Nullable []> parameters) {
            return BeanUtils.instantiateClass(constructor,
                    components.stream().map(component -> value(component, parameters.apply(component.getName())))
                            .toArray());
        }
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        Class<?> type = parameter.getParameterType();
        return type == Caller.class || type == ReadOptions.class || type == PageQuery.class
                || type.isAnnotationPresent(FromQuery.class);
    }

    /** Returns the query parameters of an argument type, each with whether it may be repeated. */
    static Map<String, Boolean> parametersOf(Class<?> type) {
        if (type == ReadOptions.class) {
            return Map.of(CONSISTENCY, false);
        }
        if (type == PageQuery.class) {
            return Map.of(LIMIT, false, CURSOR, false);
        }
        return type.isAnnotationPresent(FromQuery.class)
                ? Arrays.stream(type.getRecordComponents())
                        .collect(Collectors.toMap(RecordComponent::getName, ApiArguments::isList))
                : Map.of();
    }

    @Override
    public Object resolveArgument(MethodParameter parameter, @Nullable ModelAndViewContainer container,
            NativeWebRequest request, @Nullable WebDataBinderFactory binders) {
        Class<?> type = parameter.getParameterType();
        if (type == Caller.class) {
            return CallerAuthentication.current()
                    .orElseThrow(() -> new UnauthenticatedException("Valid credentials are needed"));
        }
        if (type == ReadOptions.class) {
            return readOptions(request);
        }
        return type == PageQuery.class
                ? pageQuery(request)
                : records.computeIfAbsent(type, QueryRecord::of).read(request::getParameterValues);
    }

    /** Returns a {@link FromQuery} record as a request without a query has it. */
    static Object withoutValues(Class<?> type) {
        return QueryRecord.of(type).read(_ -> null);
    }

    private static @Nullable Object value(RecordComponent component, String @Nullable [] given) {
        if (isList(component)) {
            return given == null ? List.of() : List.of(given);
        }
        return given == null ? null : given[0];
    }

    private static boolean isList(RecordComponent component) {
        return component.getType() == List.class;
    }

    private static ReadOptions readOptions(NativeWebRequest request) {
        String consistency = request.getParameter(CONSISTENCY);
        boolean linearizable = switch (consistency) {
            case "linearizable" -> true;
            case "local" -> false;
            case null -> false;
            default -> throw ProblemException.invalidArgument(CONSISTENCY, consistency, "local or linearizable");
        };
        String revision = request.getHeader(MIN_REVISION_HEADER);
        return new ReadOptions(linearizable,
                revision == null ? 0 : number(MIN_REVISION_HEADER, revision, 0, Long.MAX_VALUE));
    }

    private static PageQuery pageQuery(NativeWebRequest request) {
        String limit = request.getParameter(LIMIT);
        String cursor = request.getParameter(CURSOR);
        return new PageQuery(
                limit == null ? PageQuery.DEFAULT_LIMIT : (int) number(LIMIT, limit, 1, PageQuery.MAX_LIMIT),
                cursor == null ? null : Cursor.decode(cursor));
    }

    private static long number(String field, String text, long min, long max) {
        String expected = "an integer from " + min + " to " + max;
        try {
            long number = Long.parseLong(text);
            if (number < min || number > max) {
                throw ProblemException.invalidArgument(field, text, expected);
            }
            return number;
        } catch (NumberFormatException e) {
            throw ProblemException.invalidArgument(field, text, expected);
        }
    }
}
