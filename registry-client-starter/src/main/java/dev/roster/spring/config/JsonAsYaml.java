package dev.roster.spring.config;

/** Converts JSON to YAML for Spring Boot's YAML loader. Values keep their line numbers. */
public final class JsonAsYaml {

    private JsonAsYaml() {}

    /** Returns the same document; the text must be JSON. */
    public static String of(String json) {
        return dev.roster.internal.JsonAsYaml.of(json);
    }
}
