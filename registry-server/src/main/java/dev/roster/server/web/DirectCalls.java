package dev.roster.server.web;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.TokenUses;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickChange;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the {@link Direct} handler of a request, and calls it under the rules that hold in Spring MVC, in the same order: audit
 * log, role, memory for the body. May be used by any thread.
 */
@Component
final class DirectCalls {
    private final List<DirectHandler> handlers;
    private final RoleInterceptor roles;
    private final BodyBudget bodies;

    DirectCalls(RequestMappingHandlerMapping requestMappingHandlerMapping, JsonMapper json, TokenUses uses,
            BodyBudget bodies) {
        this.handlers = requestMappingHandlerMapping.getHandlerMethods().entrySet().stream()
                .filter(handler -> handler.getValue().hasMethodAnnotation(Direct.class))
                .map(handler -> new DirectHandler(handler.getKey(), handler.getValue(), json)).toList();
        this.roles = new RoleInterceptor(uses);
        this.bodies = bodies;
    }

    /**
     * A request with its handler.
     *
     * @param variables those of the path, by name
     */
    record Call(QuickChange request, DirectHandler handler, Map<String, String> variables) {}

    /** Returns the call that a request plainly is, null if it is none. */
    @Nullable
    Call find(QuickChange request) {
        String[] path = request.path().split("/", -1);
        for (DirectHandler handler : handlers) {
            Map<String, String> variables = handler.match(request, path);
            if (variables != null) {
                return new Call(request, handler, variables);
            }
        }
        return null;
    }

    /**
     * Makes a call. It begins an {@link AuditContext} on this thread, which whoever learns the outcome ends.
     *
     * @return null if the handler was not called because the body is not understood
     */
    @Nullable
    QuickAnswer make(Call call, Caller caller) throws Exception {
        Method method = call.handler().method();
        AuditInterceptor.begin(method, caller, call.variables());
        roles.check(caller, Objects.requireNonNull(method.getAnnotation(RequiresRole.class)),
                call.variables().get("namespace"));
        if (!call.handler().takesBody()) {
            return invoke(call, caller);
        }
        try (BodyBudget.Portion portion = bodies.portion()) {
            portion.take(CallerQuota.holder(caller), call.request().length() * BodyLimitFilter.WEIGHT_OF_TEXT, true);
            return invoke(call, caller);
        }
    }

    private static @Nullable QuickAnswer invoke(Call call, Caller caller) throws Exception {
        DirectHandler handler = call.handler();
        @Nullable
        Object[] arguments = handler.arguments(call.request(), caller, call.variables());
        return arguments == null ? null : handler.call(arguments);
    }
}
