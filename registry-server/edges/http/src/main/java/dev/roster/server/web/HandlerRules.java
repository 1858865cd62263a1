package dev.roster.server.web;

import dev.roster.server.admission.Call.Kind;
import dev.roster.server.admission.Call.Policy;
import dev.roster.server.admission.Call.Quota;
import dev.roster.server.admission.Call.RoleCheck;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Turns the annotations of API handlers into admission policies, and fails the start if one is missing. */
@Component
final class HandlerRules implements SmartInitializingSingleton {
    private static final Set<RequestMethod> READS = EnumSet.of(RequestMethod.GET, RequestMethod.HEAD);
    private static final Set<String> POSTED_READS = Set.of("/api/v1/watch",
            "/api/v1/namespaces/{namespace}/config-reads");

    /** Served before the member has caught up, so that operators can find out why it has not. */
    private static final Set<String> STATUS = Set.of("/api/v1/cluster", "/api/v1/cluster/usage", "/api/v1/identity",
            "/api/v1/identity/permissions", "/api/v1/openapi", "/api/v1/sign-in-options");

    private final RequestMappingHandlerMapping mapping;

    HandlerRules(RequestMappingHandlerMapping requestMappingHandlerMapping) {
        this.mapping = requestMappingHandlerMapping;
    }

    @Override
    public void afterSingletonsInstantiated() {
        check(mapping.getHandlerMethods());
    }

    static Kind kind(String httpMethod, String pattern) {
        return switch (httpMethod) {
            case "GET", "HEAD" -> STATUS.contains(pattern) ? Kind.STATUS : Kind.READ;
            case "OPTIONS" -> Kind.STATUS;
            default -> POSTED_READS.contains(pattern) || pattern.startsWith("/api/flags/") ? Kind.READ : Kind.WRITE;
        };
    }

    static Policy policy(Object handler, Kind kind) {
        // Spring's own handlers only respond to OPTIONS and to unknown paths.
        if (!(handler instanceof HandlerMethod method)
                || method.getBeanType().getPackageName().startsWith("org.springframework.web.")) {
            return new Policy(kind, Quota.REQUEST, Role.NONE, RoleCheck.NONE, null);
        }
        Audited audited = method.getMethodAnnotation(Audited.class);
        String action = audited != null ? audited.value() : method.hasMethodAnnotation(NotAudited.class) ? "" : null;
        WritePriority priority = audited == null ? WritePriority.ORDINARY : audited.priority();
        RequiresRole rule = method.getMethodAnnotation(RequiresRole.class);
        if (rule != null) {
            return new Policy(kind, Quota.REQUEST, rule.value(),
                    rule.anywhere() ? RoleCheck.ANYWHERE : RoleCheck.REQUIRED, action, priority);
        }
        if (!method.hasMethodAnnotation(OpenToAll.class)) {
            throw new IllegalStateException(method + " serves the API without @RequiresRole");
        }
        return new Policy(kind, Quota.REQUEST, Role.NONE, RoleCheck.NONE, action, priority);
    }

    static void check(Map<RequestMappingInfo, HandlerMethod> handlers) {
        handlers.forEach((info, method) -> {
            if (info.getPatternValues().stream().anyMatch(pattern -> pattern.startsWith("/api"))) {
                // A mapping without methods serves all of them.
                Set<RequestMethod> methods = info.getMethodsCondition().getMethods();
                if (policy(method, Kind.WRITE).action() == null && (methods.isEmpty() || !READS.containsAll(methods))) {
                    throw new IllegalStateException(method + " serves " + info + " without @Audited or @NotAudited");
                }
            }
        });
    }
}
