package dev.roster.server.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A handler that may take long for the processors: whose work grows with what a caller sends or asks for. It runs on one of the few
 * threads of {@link dev.roster.server.cpu.FairCpuExecutor}, with all that is bound to the thread of a request. What it takes is read
 * before and what it returns is written after, by the thread of the request; so it must neither read the request's stream nor
 * write to the response, which a slow client could draw out.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Heavy {
}
