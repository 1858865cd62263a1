package dev.roster.spring.client;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Resolves the application's name, with the same default for registration, configuration and files. */
public final class ApplicationName {
    private static final String PROPERTY = "spring.application.name";
    private static final String UNNAMED = "application";

    private ApplicationName() {}

    /** Returns the name, {@code application} if there is none. */
    public static String of(Environment environment) {
        return orUnnamed(environment.getProperty(PROPERTY, ""));
    }

    /** Same as {@link #of(Environment)}, while the environment is still being prepared. */
    public static String of(Binder binder) {
        return orUnnamed(binder.bind(PROPERTY, String.class).orElse(""));
    }

    /** Returns whether the application's name is configured. */
    public static boolean isGiven(Environment environment) {
        return !environment.getProperty(PROPERTY, "").isBlank();
    }

    private static String orUnnamed(String name) {
        return name.isBlank() ? UNNAMED : name;
    }
}
