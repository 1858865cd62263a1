package dev.roster.server.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a handler whose CPU time grows with the request. It runs on a thread of the
 * {@link dev.roster.server.cpu.FairCpuExecutor}, with the request's thread-locals. It must not read the request stream
 * or write to the response, because a slow client could then hold that thread.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Heavy {
}
