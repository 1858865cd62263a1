package dev.roster.server.config.transfer;

import java.util.regex.Pattern;

/** Recognizes files that repositories commonly have beside their Spring configuration. */
public final class UnrelatedFiles {
    private static final Pattern DOCUMENTATION = Pattern
            .compile("(?i).*\\.(?:md|markdown|adoc|rst)|(?:readme|licen[cs]e|notice|changelog|codeowners)(?:\\.txt)?");
    private static final Pattern TOOL = Pattern.compile("(?i)(?:mkdocs|docker-compose)(?:[.-].*)?\\.ya?ml");
    private static final Pattern BUILD = Pattern.compile(
            "pom\\.xml|(?:build|settings)\\.gradle(?:\\.kts)?|gradle(?:-wrapper)?\\.properties|(?:mvnw|gradlew)(?:\\.cmd|\\.bat)?");
    private static final Pattern COMPOSE = Pattern.compile("compose(?:\\..*)?\\.ya?ml");
    private static final Pattern LIST_OF_MAPPINGS = Pattern.compile(" *- +[\\w.]+:(?: .*)?");

    private UnrelatedFiles() {}

    /** Returns whether a path names a build file of Maven or Gradle. */
    static boolean isOfBuild(String path) {
        return BUILD.matcher(name(path)).matches();
    }

    /** Returns whether a path names a file for people, such as a README. */
    public static boolean isDocumentation(String path) {
        return DOCUMENTATION.matcher(name(path)).matches();
    }

    /** Returns whether a file belongs to MkDocs or Compose, which have YAML tags of their own. */
    public static boolean isOfAnotherTool(String path, String text) {
        return TOOL.matcher(name(path)).matches() || (COMPOSE.matcher(name(path)).matches()
                && text.lines().anyMatch(line -> line.startsWith("services:")));
    }

    /** Returns whether YAML begins as a list of mappings, as an Ansible playbook does. */
    public static boolean isList(String yaml) {
        return yaml.lines().filter(line -> !line.isBlank() && !line.strip().startsWith("#") && !line.startsWith("---"))
                .findFirst().filter(LIST_OF_MAPPINGS.asMatchPredicate()).isPresent();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
