package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.ServerTest;
import dev.roster.server.admission.BodyBudget;
import dev.roster.server.security.Role;
import dev.roster.server.web.Shortcut.QuickChange;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

class DirectHandlerTest extends ServerTest {
    private static final String PATH = "/api/v1/namespaces/default/configs/orders";

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    @Autowired
    private DirectCalls calls;

    private record Change(String method, String path, long length, String type) implements QuickChange {
        Change(String method, String path, long length) {
            this(method, path, length, "application/json");
        }

        @Override
        public String words() {
            return path;
        }

        @Override
        public List<String> headers(String name) {
            return name.equals("Content-Type") ? List.of(type) : List.of();
        }

        @Override
        public @Nullable String header(String name) {
            return headers(name).stream().findFirst().orElse(null);
        }

        @Override
        public byte[] readBody() {
            throw new AssertionError("nothing is read to find a handler");
        }
    }

    /** A variable of a direct handler must not swallow a fixed segment of another one, which Spring would prefer. */
    @Test
    void takesTheRequestsOfDirectHandlersAndOfNoOther() {
        List<Method> found = new ArrayList<>();
        requestMappingHandlerMapping.getHandlerMethods().forEach((mapping, handler) -> {
            for (RequestMethod method : mapping.getMethodsCondition().getMethods()) {
                for (String pattern : mapping.getPatternValues()) {
                    String path = pattern.replaceAll("\\{[^}]*}", "x");
                    String type = mapping.getConsumesCondition().getConsumableMediaTypes()
                            .contains(MediaType.TEXT_PLAIN) ? "text/plain" : "application/json";
                    DirectCalls.Route without = calls.find(new Change(method.name(), path, 0, type));
                    DirectCalls.Route call = without == null
                            ? calls.find(new Change(method.name(), path, 2, type))
                            : without;

                    assertThat(call == null ? null : call.handler().method()).as(method + " " + path)
                            .isEqualTo(handler.hasMethodAnnotation(Direct.class) ? handler.getMethod() : null);
                    if (call != null) {
                        found.add(call.handler().method());
                    }
                }
            }
        });

        assertThat(found).extracting(Method::getName).contains("register", "renew", "publish");
    }

    @Test
    void takesSmallBodiesOnly() {
        assertThat(Objects.requireNonNull(calls.find(new Change("PUT", PATH, BodyBudget.SMALL_BYTES))).variables())
                .containsEntry("namespace", "default").containsEntry("item", "orders");
        for (long length : List.of(-1L, 0L, BodyBudget.SMALL_BYTES + 1L)) {
            assertThat(calls.find(new Change("PUT", PATH, length))).as("a body of " + length).isNull();
        }
    }

    @Test
    void leavesPathsThatHaveToBeDecodedOrRefused() {
        for (String item : List.of("", ".", "..", "a%20b", "a;b", "a\\b", "ä", "a/")) {
            assertThat(calls.find(new Change("PUT", PATH.replace("orders", item), 2))).as("'" + item + "'").isNull();
        }
    }

    @Test
    void refusesAHandlerThatTakesMore() throws NoSuchMethodException {
        HandlerMethod handler = new HandlerMethod(new Greedy(), Greedy.class.getDeclaredMethod("put", String.class));
        RequestMappingInfo mapping = RequestMappingInfo.paths("/api/v1/things").methods(RequestMethod.PUT).build();

        assertThatThrownBy(() -> new DirectHandler(mapping, handler, new JsonMapper()))
                .hasMessageContaining("is @Direct and takes java.lang.String colour");
    }

    static final class Greedy {

        @RequiresRole(Role.ADMIN)
        String put(@RequestParam String colour) {
            return colour;
        }
    }
}
