package dev.roster.server.web;

import dev.roster.server.security.Role;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The minimum role for a handler. The server does not start if an API handler lacks this and {@link OpenToAll}. */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface RequiresRole {

    /** The least role: in the namespace that the path names, or everywhere if it names none. */
    Role value();

    /** Whether the role in any namespace suffices on a path without one. The handler then checks each object. */
    boolean anywhere() default false;
}
