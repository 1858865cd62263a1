package dev.roster.server.web;

import dev.roster.server.security.WritePriority;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Writes every call of a handler to the audit log, with caller, path variables and outcome. Every handler that changes
 * something has this annotation or {@link NotAudited}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Audited {

    /** The action: object and verb, such as {@code config.publish}. */
    String value();

    WritePriority priority() default WritePriority.ORDINARY;
}
