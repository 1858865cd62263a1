package dev.roster.server.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a write handler so frequent that filters and dispatch would cost more than its work. {@link Shortcuts} calls it
 * directly for plain requests; others reach it through Spring MVC. It may take only the caller, path variables,
 * optional headers, a {@link FromQuery} record, and a body as JSON or as a stream; otherwise the server does not start.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Direct {
}
