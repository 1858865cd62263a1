package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.core.MethodParameter;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

class HandlerParameterNamesTest {

    @Test
    void namesAreKnownBeforeTheFirstRequest() throws NoSuchMethodException {
        SegmentedHandlerMapping mapping = new SegmentedHandlerMapping();
        mapping.registerMapping(RequestMappingInfo.paths("/echo").build(), new Echo(),
                Echo.class.getDeclaredMethod("echo", String.class));
        MethodParameter parameter = mapping.getHandlerMethods().values().iterator().next().createWithResolvedBean()
                .getMethodParameters()[0];

        // A concurrent first request clears the discoverer in the same way.
        parameter.initParameterNameDiscovery(null);

        assertThat(parameter.getParameterName()).isEqualTo("text");
    }

    static final class Echo {
        String echo(String text) {
            return text;
        }
    }
}
