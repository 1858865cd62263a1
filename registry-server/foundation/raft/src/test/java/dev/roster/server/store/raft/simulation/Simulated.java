package dev.roster.server.store.raft.simulation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs each test of a class in the {@link RewritingClassLoader}, on a new instance. JUnit does not see that instance: a test gets
 * what it needs as parameters of JDK types, such as a {@code @TempDir Path}, and has no lifecycle methods.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(Simulated.Interceptor.class)
public @interface Simulated {

    /** Calls the rewritten copy of a test method in its place. */
    final class Interceptor implements InvocationInterceptor {

        private static final ClassLoader LOADER = new RewritingClassLoader(Simulated.class.getClassLoader());

        @Override
        public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
                ExtensionContext context) throws Throwable {
            invocation.skip();
            Class<?> type = LOADER.loadClass(call.getTargetClass().getName());
            Constructor<?> constructor = type.getDeclaredConstructor();
            Method test = LOADER.loadClass(call.getExecutable().getDeclaringClass().getName()).getDeclaredMethod(
                    call.getExecutable().getName(),
                    call.getExecutable().getParameterTypes());
            constructor.setAccessible(true);
            test.setAccessible(true);
            // Rewritten code finds the one event loop in a static field.
            synchronized (Interceptor.class) {
                try {
                    test.invoke(constructor.newInstance(), call.getArguments().toArray());
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }
        }
    }
}
