package dev.roster.server.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A handler of changes that is called so often that filters and dispatch would cost more than it does. {@link Shortcuts} calls it
 * directly for usual requests; all others reach it through Spring MVC. It takes no more than the caller, path variables, optional
 * headers and a body of JSON: otherwise the server does not start.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Direct {
}
