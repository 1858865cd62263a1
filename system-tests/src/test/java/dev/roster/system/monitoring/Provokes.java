package dev.roster.system.monitoring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Names the alerts that a test must have seen fire. {@link RulesTest} wants each rule to be named by one. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Provokes {

    /** The system property that lets the provocations run which take long. */
    String LONG = "roster.alerts.long";

    String[] value();
}
