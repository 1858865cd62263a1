package dev.roster.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates and matches names. */
final class Names {
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private Names() {}

    static boolean isLabel(String name) {
        return LABEL.matcher(name).matches();
    }

    /** Returns the name of the object for a service or item. The chart names Secrets in the same way. */
    static String inKubernetes(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    }

    /** Returns a short, stable digest that is valid in any name. */
    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(24);
    }

    static boolean matches(List<String> patterns, String name) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*") ? name.startsWith(prefix(pattern)) : name.equals(pattern));
    }

    /** Returns a plain name, or what a listing has for a prefix. */
    static Stream<String> expand(String pattern, Function<String, Stream<String>> withPrefix) {
        return pattern.endsWith("*") ? withPrefix.apply(prefix(pattern)) : Stream.of(pattern);
    }

    private static String prefix(String pattern) {
        return pattern.substring(0, pattern.length() - 1);
    }
}
