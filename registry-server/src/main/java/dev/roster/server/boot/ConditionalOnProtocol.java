package dev.roster.server.boot;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.settings.ProtocolProperties;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Makes beans only if {@code roster.protocol.enabled} names a protocol. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(ConditionalOnProtocol.Enabled.class)
@interface ConditionalOnProtocol {

    /** One of these has to be switched on; any, if none is named. */
    Protocol[] value() default {};

    /** Asks the settings. */
    final class Enabled implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            List<Protocol> wanted = List.of(
                    metadata.getAnnotations().get(ConditionalOnProtocol.class).getEnumArray("value", Protocol.class));
            return ProtocolProperties.enabledIn(context.getEnvironment()).stream()
                    .anyMatch(protocol -> wanted.isEmpty() || wanted.contains(protocol));
        }
    }
}
