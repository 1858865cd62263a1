package dev.roster.server.api.description;

import static dev.roster.server.api.description.Description.list;
import static dev.roster.server.api.description.Description.map;
import static dev.roster.server.api.description.Description.schemaName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Page;
import dev.roster.api.deletion.Deletion;
import dev.roster.server.ServerTest;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.FromQuery;
import dev.roster.server.web.OpenToAll;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.MethodParameter;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.util.MultiValueMap;
import org.springframework.util.MultiValueMapAdapter;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Compares the committed description with the handlers that are mapped: what one has, the other has. */
class DescriptionTest extends ServerTest {

    private static final String BYTES = "application/octet-stream";

    /** Statuses that depend on what a handler does, which its signature does not tell. */
    private static final Set<Integer> BY_MEANING = Set.of(403, 404, 409, 410, 412, 428);

    private final Description description = Description.read();

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    @Test
    void isServedToEverybodyAsItWasCommitted() throws IOException {
        HttpResponse<String> response = send(get("/api/v1/openapi"));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type").orElse("")).startsWith("application/yaml");
        assertThat(response.body())
                .isEqualTo(new ClassPathResource("openapi.yaml").getContentAsString(StandardCharsets.UTF_8));
    }

    @Test
    void describesEveryHandlerAndNothingElse() {
        assertThat(description.operations().keySet()).containsExactlyElementsOf(handlers().keySet());
    }

    @Test
    void givesEveryOperationAnIdASummaryAndATag() {
        Set<Object> ids = new TreeSet<>();
        Set<Object> tags = new TreeSet<>(
                list(description.root().get("tags")).stream().map(tag -> (String) map(tag).get("name")).toList());
        description.operations().forEach((name, operation) -> {
            assertThat(ids.add(operation.get("operationId"))).as(name).isTrue();
            assertThat((String) operation.get("summary")).as(name).isNotBlank();
            assertThat(tags).as(name).containsAll(list(operation.get("tags")));
        });
    }

    @Test
    void describesTheParametersOfEveryHandler() {
        handlers().forEach((name, all) -> {
            Map<String, Map<String, Object>> described = description.parameters(description.operations().get(name));
            Set<String> expected = new TreeSet<>();
            all.forEach(handler -> expected.addAll(parametersOf(handler)));
            if (described.containsKey("header If-None-Match") && name.startsWith("GET ")) {
                // Spring answers these by itself, for whatever has an entity tag.
                expected.add("header If-None-Match");
            }
            assertThat(described.keySet()).as(name).containsExactlyElementsOf(expected);
            Set<String> needed = new TreeSet<>();
            all.forEach(handler -> needed.addAll(neededOf(handler)));
            described.forEach((place, parameter) -> assertThat(parameter.get("required")).as(name + " " + place)
                    .isEqualTo(place.startsWith("path ") || needed.contains(place) ? true : null));
        });
    }

    @Test
    void describesTheBodyOfEveryRequest() {
        forEachHandler((name, handler) -> {
            Map<String, Object> body = map(
                    description.operations().get(name).getOrDefault("requestBody", Map.of()));
            Class<?> type = bodyOf(handler);
            if (takesBytes(handler)) {
                assertThat(body.get("required")).as(name).isEqualTo(true);
                Set<String> consumed = Set.of(handler.getMethodAnnotation(RequestMapping.class).consumes());
                assertThat(description.content(body, consumed.contains(BYTES) ? BYTES : "text/plain")).as(name)
                        .isNotEmpty();
            } else if (type == null) {
                assertThat(body).as(name).isEmpty();
            } else {
                assertThat(body.get("required")).as(name).isEqualTo(true);
                assertThat(schemaName(map(description.content(body, "application/json").get("schema")))).as(name)
                        .isEqualTo(Schemas.nameOf(type));
            }
        });
    }

    @Test
    void describesTheAnswerOfEveryHandler() {
        forEachHandler((name, handler) -> {
            Map<Integer, Map<String, Object>> responses = description
                    .responses(description.operations().get(name));
            Type type = answerOf(handler);
            if (type == Void.class || type == void.class) {
                Map<String, Object> answer = responses.getOrDefault(200, Map.of());
                boolean streams = description.content(answer, "text/event-stream").containsKey("schema")
                        || description.content(answer, BYTES).containsKey("schema");
                assertThat(streams || responses.containsKey(204)).as(name).isTrue();
            } else if (type == Resource.class) {
                assertThat(description.content(responses.get(200), "application/yaml")).as(name).isNotEmpty();
            } else {
                Set<Integer> successes = new TreeSet<>(responses.keySet());
                successes.removeIf(status -> status >= 300);
                if (Stream.of(handler.getMethodParameters()).map(one -> one.getParameterAnnotation(RequestHeader.class))
                        .anyMatch(header -> header != null && header.name().equals("Prefer"))) {
                    assertThat(successes.remove(204)).as(name + " has a body only on request").isTrue();
                }
                if (type == Deletion.class || name.matches("DELETE /api/v1/(users|accounts)/\\{\\w+}")) {
                    // Only the preview has a body, or the removal of a person whose tokens remain.
                    successes.remove(204);
                }
                assertThat(successes).as(name).isNotEmpty().isSubsetOf(200, 201, 202);
                successes.forEach(status -> assertThat(
                        schemaName(map(description.content(responses.get(status), "application/json").get("schema"))))
                        .as(name + " " + status).isEqualTo(schemaOf(type)));
            }
        });
    }

    @Test
    void givesAnExampleOfEveryBodyOfTheConfigurationCenter() {
        description.operations().forEach((name, operation) -> {
            if (list(operation.get("tags")).contains("configuration") || name.contains("/audit")) {
                Map<Integer, Map<String, Object>> responses = description.responses(operation);
                responses.keySet().removeIf(status -> status >= 300);
                responses.forEach((status, response) -> assertHasExample(name + " " + status, response));
                assertHasExample(name, map(operation.getOrDefault("requestBody", Map.of())));
            }
        });
    }

    private void assertHasExample(String place, Map<String, Object> bodyOrResponse) {
        Map<String, Object> json = description.content(bodyOrResponse, "application/json");
        assertThat(json.isEmpty() || json.containsKey("example")).as(place).isTrue();
    }

    @Test
    void describesTheProblemsOfEveryHandler() {
        forEachHandler((name, handler) -> {
            Map<Integer, Map<String, Object>> responses = description
                    .responses(description.operations().get(name));
            Set<Integer> expected = problemsOf(handler);
            Set<Integer> described = new TreeSet<>(responses.keySet());
            described.removeIf(status -> status < 400);
            assertThat(described).as(name).containsAll(expected);
            described.removeAll(expected);
            assertThat(described).as(name).isSubsetOf(BY_MEANING);
            responses.forEach((status, response) -> {
                if (status >= 400) {
                    assertThat(schemaName(
                            map(description.content(response, "application/problem+json").get("schema"))))
                            .as(name + " " + status).isEqualTo("Problem");
                }
            });
        });
    }

    @Test
    void saysWhichRoleIsNeeded() {
        forEachHandler((name, handler) -> {
            Map<String, Object> operation = description.operations().get(name);
            String text = (String) operation.get("description");
            RequiresRole rule = handler.getMethodAnnotation(RequiresRole.class);
            if (rule == null) {
                assertThat(list(operation.get("security"))).as(name).isEmpty();
            } else {
                assertThat(operation).as(name).doesNotContainKey("security");
                assertThat(text.replaceAll("\\s+", " ")).as(name).containsPattern(switch (rule.value()) {
                    case NONE -> "Any role|Role admin; all users";
                    case READER -> "Role reader|Any role";
                    default -> "Role " + rule.value().label();
                });
            }
        });
    }

    private void forEachHandler(BiConsumer<String, HandlerMethod> check) {
        handlers().forEach((name, all) -> all.forEach(handler -> check.accept(name, handler)));
    }

    /** An operation can have a handler for each media type. */
    private Map<String, List<HandlerMethod>> handlers() {
        MultiValueMap<String, HandlerMethod> handlers = new MultiValueMapAdapter<>(new TreeMap<>());
        requestMappingHandlerMapping.getHandlerMethods()
                .forEach((info, handler) -> info.getPatternValues().forEach(path -> {
                    if (path.startsWith("/api/v1")) {
                        info.getMethodsCondition().getMethods()
                                .forEach(method -> handlers.add(method + " " + path.replace("{*", "{"), handler));
                    }
                }));
        return handlers;
    }

    private static Set<String> parametersOf(HandlerMethod handler) {
        Set<String> names = new TreeSet<>();
        if (handler.hasMethodAnnotation(Confirmable.class)) {
            names.add("query confirm");
        }
        for (MethodParameter parameter : handler.getMethodParameters()) {
            parameter.initParameterNameDiscovery(new org.springframework.core.DefaultParameterNameDiscoverer());
            Class<?> type = parameter.getParameterType();
            PathVariable path = parameter.getParameterAnnotation(PathVariable.class);
            RequestParam query = parameter.getParameterAnnotation(RequestParam.class);
            RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
            if (type.isAnnotationPresent(FromQuery.class)) {
                List.of(type.getRecordComponents()).forEach(one -> names.add("query " + one.getName()));
            } else if (path != null) {
                names.add("path " + (path.value().isEmpty() ? parameter.getParameterName() : path.value()));
            } else if (query != null) {
                names.add("query " + (query.value().isEmpty() ? parameter.getParameterName() : query.value()));
            } else if (header != null) {
                names.add("header " + header.name());
            } else if (type == PageQuery.class) {
                names.addAll(Set.of("query limit", "query cursor"));
            } else if (type == ReadOptions.class) {
                names.addAll(Set.of("query consistency", "header Roster-Min-Revision"));
            } else {
                assertThat(
                        type == Caller.class || type == InputStream.class || ServletRequest.class.isAssignableFrom(type)
                                || ServletResponse.class.isAssignableFrom(type)
                                || parameter.hasParameterAnnotation(RequestBody.class))
                        .as("%s %s", handler, type).isTrue();
            }
        }
        return names;
    }

    /** Returns the query parameters without which a handler is not called. */
    private static Set<String> neededOf(HandlerMethod handler) {
        Set<String> names = new TreeSet<>();
        for (MethodParameter parameter : handler.getMethodParameters()) {
            RequestParam query = parameter.getParameterAnnotation(RequestParam.class);
            if (query != null && query.required() && query.defaultValue().equals(ValueConstants.DEFAULT_NONE)) {
                names.add("query " + parameter.getParameterName());
            }
        }
        return names;
    }

    private static boolean takesBytes(HandlerMethod handler) {
        RequestMapping mapping = handler.getMethodAnnotation(RequestMapping.class);
        return mapping != null && Stream.of(mapping.consumes()).anyMatch(Set.of(BYTES, "text/plain")::contains);
    }

    private static Class<?> bodyOf(HandlerMethod handler) {
        for (MethodParameter parameter : handler.getMethodParameters()) {
            if (parameter.hasParameterAnnotation(RequestBody.class)) {
                return parameter.getParameterType();
            }
        }
        return null;
    }

    private static Type answerOf(HandlerMethod handler) {
        RespondsWith encoded = handler.getMethodAnnotation(RespondsWith.class);
        if (encoded != null) {
            return encoded.value();
        }
        Type type = handler.getMethod().getGenericReturnType();
        return type instanceof ParameterizedType generic && generic.getRawType() == ResponseEntity.class
                ? generic.getActualTypeArguments()[0]
                : type;
    }

    private static String schemaOf(Type answer) {
        if (answer instanceof ParameterizedType generic && generic.getRawType() == Page.class) {
            Class<?> item = (Class<?>) generic.getActualTypeArguments()[0];
            return (item == String.class ? "Namespace" : Schemas.nameOf(item)) + "Page";
        }
        return Schemas.nameOf((Class<?>) answer);
    }

    private static Set<Integer> problemsOf(HandlerMethod handler) {
        Set<Integer> statuses = new TreeSet<>(Set.of(500));
        Set<String> parameters = parametersOf(handler);
        if (handler.hasMethodAnnotation(OpenToAll.class) && parameters.isEmpty()) {
            return statuses;
        }
        statuses.addAll(Set.of(401, 429, 503));
        RequiresRole rule = handler.getMethodAnnotation(RequiresRole.class);
        if (rule != null && rule.value() != Role.NONE) {
            statuses.add(403);
        }
        if (!parameters.isEmpty()) {
            statuses.add(400);
        }
        if (bodyOf(handler) != null || takesBytes(handler)) {
            statuses.addAll(Set.of(400, 413, 415));
        }
        if (parameters.contains("query cursor")) {
            statuses.add(410);
        }
        if (parameters.contains("header If-Match")) {
            // Keys may be changed without a condition; all else that takes one needs it.
            statuses.addAll(parameters.contains("query ifValue") ? Set.of(412) : Set.of(409, 412, 428));
        }
        return statuses;
    }
}
