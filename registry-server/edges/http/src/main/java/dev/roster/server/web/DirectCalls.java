package dev.roster.server.web;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.security.Caller;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickChange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/** Finds the {@link Direct} handler of a request and calls it. Thread-safe. */
@Component
final class DirectCalls {
    private final List<DirectHandler> handlers;
    private final BodyBudget bodies;

    DirectCalls(RequestMappingHandlerMapping requestMappingHandlerMapping, JsonMapper json, BodyBudget bodies) {
        this.handlers = requestMappingHandlerMapping.getHandlerMethods().entrySet().stream()
                .filter(handler -> handler.getValue().hasMethodAnnotation(Direct.class))
                .map(handler -> new DirectHandler(handler.getKey(), handler.getValue(), json)).toList();
        this.bodies = bodies;
    }

    /** A request with its handler and path variables. */
    record Route(QuickChange request, DirectHandler handler, Map<String, String> variables) {}

    /** Returns the route, or null unless the request is a plain one for a direct handler. */
    @Nullable
    Route find(QuickChange request) {
        String[] path = request.path().split("/", -1);
        for (DirectHandler handler : handlers) {
            Map<String, String> variables = handler.match(request, path);
            if (variables != null) {
                return new Route(request, handler, variables);
            }
        }
        return null;
    }

    /** Calls the handler of an admitted request. Returns null, without calling it, if the body cannot be parsed. */
    @Nullable
    QuickAnswer invoke(Route route, Caller caller) throws Exception {
        DirectHandler handler = route.handler();
        try (BodyBudget.Portion portion = bodies.portion()) {
            if (handler.takesBody()) {
                portion.take(CallerQuota.holder(caller), route.request().length() * BodyLimitFilter.WEIGHT_OF_TEXT,
                        true);
            }
            @Nullable
            Object[] arguments = handler.arguments(route.request(), caller, route.variables());
            return arguments == null ? null : handler.call(arguments);
        }
    }
}
