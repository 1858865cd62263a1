package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.servlet.AbstractFilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletContextInitializerBeans;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.handler.MappedInterceptor;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Lists what only servlet requests pass, so that no rule is added there by accident. */
class ServletChainTest extends ServerTest {
    private static final String ADVICE = """
            Registrations, heartbeats, lookups and foreign protocols skip servlet filters, interceptors and advice. \
            A rule about who may call what belongs in the AdmissionPipeline: declare an AdmissionCheck bean. \
            Extend this list only for HTTP plumbing, and make Shortcuts do the same or pass such requests on""";

    @Autowired
    private ApplicationContext context;

    @Test
    void hasOnlyTheKnownFilters() {
        Stream<?> filters = new ServletContextInitializerBeans(context).stream()
                .filter(AbstractFilterRegistrationBean.class::isInstance)
                .map(registration -> ((AbstractFilterRegistrationBean<?>) registration).getFilter());

        assertThat(ownNames(filters)).as(ADVICE).containsExactlyInAnyOrder("RequestIdFilter", "RevisionHeader",
                "QueryFilter", "LeavingFilter", "RawBodyFilter", "BodyLimitFilter");
    }

    @Test
    void hasOnlyTheKnownSecurityFilters() {
        SecurityFilterChain chain = context.getBeanProvider(SecurityFilterChain.class).orderedStream()
                .filter(each -> each.matches(new MockHttpServletRequest("PUT", "/api/v1/heartbeats"))).findFirst()
                .orElseThrow();

        assertThat(ownNames(chain.getFilters().stream())).as(ADVICE).containsExactly("CallerAuthenticationFilter",
                "BrowserRules");
    }

    @Test
    void hasOnlyTheKnownInterceptorsAndNoAdvice(@Autowired RequestMappingHandlerMapping requestMappingHandlerMapping) {
        Stream<?> interceptors = Stream.of(requestMappingHandlerMapping.getAdaptedInterceptors())
                .map(each -> each instanceof MappedInterceptor mapped ? mapped.getInterceptor() : each);

        assertThat(ownNames(interceptors)).as(ADVICE).containsExactly("AdmissionInterceptor", "ParameterInterceptor");
        assertThat(ownNames(context.getBeansWithAnnotation(ControllerAdvice.class).values().stream())).as(ADVICE)
                .isEmpty();
    }

    /** Leaves out the framework's parts and those of the console, whose calls of the API pass the pipeline. */
    private static Stream<String> ownNames(Stream<?> parts) {
        return parts.map(Object::getClass).filter(type -> type.getName().startsWith("dev.roster.server."))
                .map(Class::getSimpleName);
    }
}
