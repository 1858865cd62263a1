package dev.roster.server.protocol.plugin;

import dev.roster.server.protocol.Protocol;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Creates beans only if {@code roster.protocol.enabled} names a protocol. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(ConditionalOnProtocol.Enabled.class)
public @interface ConditionalOnProtocol {

    /** One of these must be enabled; if empty, any protocol. */
    Protocol[] value() default {};

    /** Ignores unknown names: the server rejects them before it creates a bean. */
    final class Enabled implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            List<Protocol> wanted = List.of(
                    metadata.getAnnotations().get(ConditionalOnProtocol.class).getEnumArray("value", Protocol.class));
            List<String> enabled = Binder.get(context.getEnvironment())
                    .bind("roster.protocol.enabled", Bindable.listOf(String.class)).orElseGet(List::of);
            return (wanted.isEmpty() ? List.of(Protocol.values()) : wanted).stream()
                    .anyMatch(protocol -> enabled.stream().anyMatch(protocol.label()::equalsIgnoreCase));
        }
    }
}
