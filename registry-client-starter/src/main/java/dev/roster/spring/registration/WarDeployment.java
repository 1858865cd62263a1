package dev.roster.spring.registration;

import jakarta.servlet.ServletContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.web.context.WebApplicationContext;

/**
 * Where a standalone servlet container serves the application. The {@code server.*} properties have no effect there.
 *
 * @param contextPath with a leading slash; empty for the root
 * @param name distinguishes the applications of one container; empty for the root
 * @param connector null if the container does not reveal one
 * @param tomcat null in any other container
 */
record WarDeployment(String contextPath, String name, @Nullable Connector connector,
        @Nullable TomcatContainer tomcat) {

    private static final String INITIALIZER = "org.springframework.boot.web.servlet.support.SpringBootServletInitializer";

    /**
     * The socket through which callers reach the application.
     *
     * @param host empty if any address of the machine will do
     */
    record Connector(String host, int port, boolean tls) {}

    /** Returns whether a servlet container is starting the application on this thread. */
    static boolean isStarting() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(INITIALIZER)));
    }

    /** Returns the deployment of a context that meets {@link OnWar}. */
    static WarDeployment of(ApplicationContext context, @Nullable Integer port, @Nullable Boolean secure) {
        ServletContext servlets = Objects.requireNonNull(((WebApplicationContext) context).getServletContext());
        String path = servlets.getContextPath();
        Object resources = servlets.getAttribute(TomcatContainer.RESOURCES_ATTRIBUTE);
        TomcatContainer tomcat = resources == null ? null : TomcatContainer.of(resources);
        return tomcat == null
                ? new WarDeployment(path, path.replaceFirst("^/", ""), null, null)
                : new WarDeployment(path, tomcat.applicationName(), tomcat.connector(port, secure), tomcat);
    }

    /** Unlike Spring Boot's {@code @ConditionalOnWarDeployment}, does not match the mock servlet context of a test. */
    static final class OnWar implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isStarting() && context.getResourceLoader() instanceof WebApplicationContext web
                    && web.getServletContext() != null;
        }
    }
}
