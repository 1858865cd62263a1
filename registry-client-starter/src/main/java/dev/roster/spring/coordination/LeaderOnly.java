package dev.roster.spring.coordination;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean method, usually one with {@code @Scheduled}, only on the leader; on all other instances a call does
 * nothing and returns null. The application is a candidate in the election from startup.
 *
 * <p>A running invocation continues if the leadership is lost, while the next leader may start another. Where that
 * matters, the method checks {@link LeaderElection#isLeader} between steps, and passes
 * {@link LeaderElection#fencingToken} to the resource that it writes to. Like all proxy-based annotations, it has no
 * effect on calls from within the same object; the method must return {@code void} or an object.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface LeaderOnly {

    /**
     * Returns the name of the election, in which placeholders are resolved; empty means
     * {@code roster.coordination.leader.election}.
     */
    String value() default "";
}
