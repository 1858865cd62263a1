package dev.roster.server.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A record that handlers take as an argument, each component of which is the query parameter of its name: a string,
 * null if it was not given, or a list of strings, if it may be given several times.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface FromQuery {
}
