package dev.roster.server.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a handler that may delete something in use. It takes {@code ?confirm=NAME}, repeatedly, and the names reach the
 * features through the audit context.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Confirmable {
    String PARAMETER = "confirm";
}
