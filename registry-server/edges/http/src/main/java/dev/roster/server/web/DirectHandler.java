package dev.roster.server.web;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.Call.Policy;
import dev.roster.server.security.Caller;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import dev.roster.server.web.Shortcut.QuickChange;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Matches requests to one {@link Direct} handler and invokes it, by its Spring MVC annotations. Immutable. */
final class DirectHandler {
    private static final Set<String> JSON_TYPES = Set.of("application/json", "application/json;charset=utf-8",
            "application/json; charset=utf-8");
    private static final byte[] NOTHING = new byte[0];

    private final String httpMethod;
    private final String pattern;
    private final List<Segment> segments;
    private final Object controller;
    private final Method method;
    private final Policy policy;
    private final JsonMapper json;
    private final List<Argument> arguments;
    private final @Nullable ObjectReader bodyReader;
    private final boolean takesBytes;

    /** A part of the path pattern: literal text, or the name of a variable, which may take the rest of the path. */
    private record Segment(String text, boolean isVariable, boolean isRest) {

        static Segment of(String part) {
            boolean isVariable = part.startsWith("{");
            boolean isRest = part.startsWith("{*");
            return new Segment(isVariable ? part.substring(isRest ? 2 : 1, part.length() - 1) : part, isVariable,
                    isRest);
        }
    }

    private sealed interface Argument {
        record OfCaller() implements Argument {}

        record OfBody(Class<?> type) implements Argument {}

        record OfBytes() implements Argument {}

        /** A request with a query takes no shortcut, so this is always the record without values. */
        record OfQuery(Object empty) implements Argument {}

        record OfPath(String name) implements Argument {}

        record OfHeader(String name) implements Argument {}
    }

    /** @throws IllegalStateException if the handler needs more than {@link Direct} allows */
    DirectHandler(RequestMappingInfo mapping, HandlerMethod handler, JsonMapper json) {
        Set<RequestMethod> methods = mapping.getMethodsCondition().getMethods();
        if (methods.size() != 1 || methods.contains(RequestMethod.GET) || mapping.getPatternValues().size() != 1
                || !mapping.getParamsCondition().isEmpty() || !mapping.getHeadersCondition().isEmpty()
                || !handler.hasMethodAnnotation(RequiresRole.class) || handler.hasMethodAnnotation(Heavy.class)) {
            throw new IllegalStateException(
                    handler + " is @Direct: expected one path, one method other than GET, @RequiresRole and no @Heavy");
        }
        this.httpMethod = methods.iterator().next().name();
        this.pattern = mapping.getPatternValues().iterator().next();
        this.segments = Arrays.stream(pattern.split("/", -1)).map(Segment::of).toList();
        this.controller = handler.createWithResolvedBean().getBean();
        this.method = handler.getMethod();
        this.method.setAccessible(true);
        this.policy = HandlerRules.policy(handler, HandlerRules.kind(httpMethod, pattern));
        this.json = json;
        this.arguments = Arrays.stream(method.getParameters()).map(DirectHandler::argument).toList();
        this.bodyReader = arguments.stream().filter(Argument.OfBody.class::isInstance)
                .map(body -> json.readerFor(((Argument.OfBody) body).type())).findFirst().orElse(null);
        this.takesBytes = arguments.contains(new Argument.OfBytes());
    }

    private static Argument argument(Parameter parameter) {
        Class<?> type = parameter.getType();
        PathVariable variable = parameter.getAnnotation(PathVariable.class);
        RequestHeader header = parameter.getAnnotation(RequestHeader.class);
        if (type == Caller.class) {
            return new Argument.OfCaller();
        }
        if (type.isRecord() && parameter.isAnnotationPresent(RequestBody.class)) {
            return new Argument.OfBody(type);
        }
        if (type == InputStream.class) {
            return new Argument.OfBytes();
        }
        if (type.isAnnotationPresent(FromQuery.class)) {
            return new Argument.OfQuery(ApiArguments.withoutValues(type));
        }
        if (type == String.class && variable != null && variable.value().isEmpty() && variable.name().isEmpty()) {
            return new Argument.OfPath(parameter.getName());
        }
        if (type == String.class && header != null && !header.required() && !header.name().isEmpty()) {
            return new Argument.OfHeader(header.name());
        }
        throw new IllegalStateException(parameter.getDeclaringExecutable() + " is @Direct and takes " + parameter
                + ": expected the caller, a path variable, an optional header, a query record or the body");
    }

    Policy policy() {
        return policy;
    }

    String pattern() {
        return pattern;
    }

    Method method() {
        return method;
    }

    boolean takesBody() {
        return bodyReader != null || takesBytes;
    }

    /** Returns the path variables, or null unless the request matches without decoding or content negotiation. */
    @Nullable
    Map<String, String> match(QuickChange request, String[] path) {
        int last = segments.size() - 1;
        if (path.length <= last || (path.length > segments.size() && !segments.get(last).isRest)
                || !request.method().equals(httpMethod)) {
            return null;
        }
        Map<String, String> variables = new TreeMap<>();
        for (int i = 0; i < path.length; i++) {
            Segment segment = segments.get(Math.min(i, last));
            if (segment.isVariable && isPlainName(path[i])) {
                variables.merge(segment.text, segment.isRest ? "/" + path[i] : path[i], String::concat);
            } else if (segment.isVariable || !segment.text.equals(path[i])) {
                return null;
            }
        }
        return hasUsualBody(request) && hasPlainHeaders(request) ? variables : null;
    }

    /** Such a segment needs no decoding and passes Spring Security's firewall. */
    private static boolean isPlainName(String segment) {
        for (int i = 0; i < segment.length(); i++) {
            char c = segment.charAt(i);
            boolean isWord = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
            if (!isWord && (i == 0 || "._-:".indexOf(c) < 0)) {
                return false;
            }
        }
        return !segment.isEmpty();
    }

    private boolean hasUsualBody(QuickChange request) {
        String type = request.header(HttpHeaders.CONTENT_TYPE);
        boolean isJson = type != null && JSON_TYPES.contains(type.toLowerCase(Locale.ROOT));
        return takesBody()
                ? (isJson || takesBytes) && request.length() > 0 && request.length() <= BodyBudget.SMALL_BYTES
                : (isJson || type == null) && request.length() == 0;
    }

    private boolean hasPlainHeaders(QuickChange request) {
        for (Argument argument : arguments) {
            if (argument instanceof Argument.OfHeader(String name)) {
                List<String> values = request.headers(name);
                if (values.size() > 1 || (values.size() == 1 && !isPrintable(values.getFirst()))) {
                    return false;
                }
            }
        }
        // RawBodyFilter rejects a part of an upload.
        return request.headers(HttpHeaders.CONTENT_RANGE).isEmpty();
    }

    private static boolean isPrintable(String value) {
        return value.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    /** Reads the body and returns the handler's arguments; null if the body does not arrive or cannot be parsed. */
    @Nullable
    Object @Nullable [] arguments(QuickChange request, Caller caller, Map<String, String> variables) {
        Object body = takesBody() ? read(request.readBody()) : null;
        if (takesBody() && body == null) {
            return null;
        }
        @Nullable
        Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = switch (arguments.get(i)) {
                case Argument.OfCaller _ -> caller;
                case Argument.OfBody _,Argument.OfBytes _ -> body;
                case Argument.OfQuery(Object empty) -> empty;
                case Argument.OfPath(String name) -> variables.get(name);
                case Argument.OfHeader(String name) -> request.header(name);
            };
        }
        return values;
    }

    private @Nullable Object read(byte @Nullable [] body) {
        if (body == null) {
            return null;
        }
        try {
            return bodyReader == null ? new ByteArrayInputStream(body) : bodyReader.readValue(body);
        } catch (JacksonException e) {
            // Spring MVC parses it again and reports the error.
            return null;
        }
    }

    /** Calls the handler and returns its answer, or throws what it throws. */
    QuickAnswer call(@Nullable Object[] values) throws Exception {
        Object returned;
        try {
            returned = Objects.requireNonNull(method.invoke(controller, values));
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
        return answer(returned instanceof ResponseEntity<?> entity ? entity : ResponseEntity.ok(returned));
    }

    private QuickAnswer answer(ResponseEntity<?> entity) {
        List<Header> headers = new ArrayList<>();
        entity.getHeaders().forEach((name, values) -> values.forEach(value -> headers.add(new Header(name, value))));
        Object body = entity.getBody();
        if (body != null) {
            headers.add(Header.JSON);
        }
        return new QuickAnswer(pattern, entity.getStatusCode().value(), headers,
                body == null ? NOTHING : json.writeValueAsBytes(body));
    }
}
