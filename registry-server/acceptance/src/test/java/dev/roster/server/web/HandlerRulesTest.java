package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.roster.server.ServerTest;
import dev.roster.server.security.Role;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

class HandlerRulesTest extends ServerTest {

    /** What changes something all the time and by itself; in the audit log it would hide everything else. */
    private static final Set<String> NOT_AUDITED = Set.of("heartbeat", "heartbeats", "{check}", "watch", "datacenters",
            "config-reports", "config-starts", "check", "sessions", "claims", "counters", "items", "take", "arrivals",
            "keep-alive",
            "console-session");

    /** What instances and agents report about themselves, and the edits of a text that is not stored. */
    private static final Set<String> NOT_AUDITED_PATHS = Set.of("/api/v1/agents/report", "/api/v1/manifests/preview",
            "/api/v1/namespaces/{namespace}/config-changes/preview", "/api/v1/namespaces/{namespace}/config-files",
            "/api/v1/namespaces/{namespace}/config-reads",
            "/api/v1/namespaces/{namespace}/controllers/{cluster}",
            "/api/v1/namespaces/{namespace}/services/{service}/instances/{id}/report",
            "/api/v1/namespaces/{namespace}/services/{service}/instances/{id}/log-level-report",
            "/api/v1/namespaces/{namespace}/services/{service}/call-reports",
            "/api/v1/namespaces/{namespace}/services/{service}/request-reports",
            "/api/v1/namespaces/{namespace}/flag-sets/{set}/uses",
            "/api/flags/{namespace}/{sets}/ofrep/v1/evaluate/flags",
            "/api/flags/{namespace}/{sets}/ofrep/v1/evaluate/flags/{*path}",
            "/api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/forecast",
            "/api/v1/namespaces/{namespace}/config-replacements",
            "/api/v1/namespaces/{namespace}/configs/{item}/text-edits",
            "/api/v1/namespaces/{namespace}/configs/{item}/property-edits");

    /** Every instance posts to these at its start. They audit only real writes, which {@code CheckApiTest} shows. */
    private static final Set<String> AUDITED_IF_NEW = Set.of(
            "/api/v1/namespaces/{namespace}/config-metadata/{application}/supplied",
            "/api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/files");

    @Autowired
    private RequestMappingHandlerMapping requestMappingHandlerMapping;

    @Test
    void refusesAHandlerThatDoesNotSayWhoMayCallIt() throws NoSuchMethodException {
        Map<RequestMappingInfo, HandlerMethod> silent = handler("/api/v1/x", "silent");

        assertThatIllegalStateException().isThrownBy(() -> HandlerRules.check(silent))
                .withMessageContaining("without @RequiresRole");
    }

    @Test
    void acceptsHandlersThatDoAndThoseElsewhere() throws NoSuchMethodException {
        Map<RequestMappingInfo, HandlerMethod> reader = handler("/api/v1/x", "reader");
        Map<RequestMappingInfo, HandlerMethod> open = handler("/api/v1/x", "open");
        Map<RequestMappingInfo, HandlerMethod> page = handler("/console/x", "silent");

        assertThatCode(() -> {
            HandlerRules.check(reader);
            HandlerRules.check(open);
            HandlerRules.check(page);
        }).doesNotThrowAnyException();
    }

    @Test
    void refusesAHandlerThatMayChangeSomethingAndSaysNothingOfTheAuditLog() throws NoSuchMethodException {
        for (RequestMethod[] methods : new RequestMethod[][]{{}, {RequestMethod.PUT},
                {RequestMethod.GET, RequestMethod.POST}}) {
            Map<RequestMappingInfo, HandlerMethod> unmarked = handler("/api/v1/x", "reader", methods);

            assertThatIllegalStateException().isThrownBy(() -> HandlerRules.check(unmarked))
                    .withMessageContaining("without @Audited or @NotAudited");
        }
        Map<RequestMappingInfo, HandlerMethod> exempt = handler("/api/v1/x", "exempt", RequestMethod.PUT);
        assertThatCode(() -> HandlerRules.check(exempt)).doesNotThrowAnyException();
    }

    @Test
    void batchableHandlersNeedNoMoreThanTheirBatch() {
        assertThat(requestMappingHandlerMapping.getHandlerMethods().values())
                .filteredOn(method -> method.hasMethodAnnotation(Batchable.class)).isNotEmpty().allSatisfy(method -> {
                    assertThat(method.getMethodAnnotation(RequiresRole.class).value()).isEqualTo(Role.READER);
                    assertThat(method.hasMethodAnnotation(Audited.class)).isFalse();
                });
    }

    @Test
    void hasEveryChangeInTheAuditLog() {
        requestMappingHandlerMapping.getHandlerMethods().forEach((info, method) -> {
            boolean ofApi = info.getPatternValues().stream().anyMatch(path -> path.startsWith("/api"));
            boolean changes = !Set.of(RequestMethod.GET).equals(info.getMethodsCondition().getMethods());
            boolean exempt = info.getPatternValues().stream()
                    .anyMatch(path -> NOT_AUDITED_PATHS.contains(path)
                            || Stream.of(path.split("/")).anyMatch(NOT_AUDITED::contains));
            boolean ifNew = AUDITED_IF_NEW.containsAll(info.getPatternValues())
                    && Set.of(RequestMethod.POST).equals(info.getMethodsCondition().getMethods());
            if (ofApi && changes && !exempt && !ifNew) {
                assertThat(method.hasMethodAnnotation(Audited.class)).as(info + " is @Audited").isTrue();
            }
        });
    }

    private static Map<RequestMappingInfo, HandlerMethod> handler(String path, String name)
            throws NoSuchMethodException {
        return handler(path, name, RequestMethod.GET);
    }

    private static Map<RequestMappingInfo, HandlerMethod> handler(String path, String name, RequestMethod... methods)
            throws NoSuchMethodException {
        return Map.of(RequestMappingInfo.paths(path).methods(methods).build(),
                new HandlerMethod(new Handlers(), Handlers.class.getDeclaredMethod(name)));
    }

    static final class Handlers {
        void silent() {}

        @RequiresRole(Role.READER)
        void reader() {}

        @RequiresRole(Role.READER)
        @NotAudited(because = "a test")
        void exempt() {}

        @OpenToAll(because = "a test")
        void open() {}
    }
}
