package dev.roster.system.etcd;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Gives a test class the {@link SideBySide} of this run, as a parameter of its constructor or methods. Such classes take turns,
 * since they compact and list what all of them have written. Each keeps to keys of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BesideEtcd.Resolver.class)
@ResourceLock("etcd and Roster side by side")
@Timeout(180)
@interface BesideEtcd {

    /** Starts the servers when they are first asked for; JUnit closes them after the last class. */
    final class Resolver implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SideBySide.class;
        }

        @Override
        public SideBySide resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(SideBySide.class,
                    _ -> SideBySide.start(), SideBySide.class);
        }
    }
}
