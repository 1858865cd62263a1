package dev.roster.server.protocol.config;

import dev.roster.server.config.effective.EnvironmentQuery;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A read, with all that its response depends on except the caller. Names are as requested, lists separated by commas.
 *
 * @param label empty for none
 * @param file the path of a resource, otherwise empty
 * @param resolve whether placeholders are resolved
 */
record ConfigRequest(Form form, String application, String profiles, String label, String file, boolean resolve) {

    private static final int MAX_FILE_CHARACTERS = 1024;
    private static final String TEXT_TYPE = "text/plain;charset=UTF-8";

    /** The last hyphen separates the application from its profiles. */
    private static final Pattern MERGED = Pattern.compile("(.+)-([^-]+)\\.(properties|json|ya?ml)");
    private static final Pattern DOCUMENT = Pattern.compile(".*\\.(properties|json|ya?ml)");

    /** The response format. */
    enum Form {
        ENVIRONMENT("environment", "application/json"), //
        ENVIRONMENT_V2("environment", "application/vnd.spring-cloud.config-server.v2+json"), //
        PROPERTIES("merged", TEXT_TYPE), //
        YAML("merged", TEXT_TYPE), //
        JSON("merged", "application/json"), //
        TEXT("resource", TEXT_TYPE), //
        BYTES("resource", "application/octet-stream");

        private final String operation;
        private final String mediaType;

        Form(String operation, String mediaType) {
            this.operation = operation;
            this.mediaType = mediaType;
        }

        Operation operation() {
            return Operation.read(operation).blocking();
        }

        String mediaType() {
            return mediaType;
        }
    }

    /**
     * Reads a request.
     *
     * @param path decoded
     * @param accept that header, empty if there is none
     * @throws ProblemException if there is nothing at such a path, or a parameter is not valid
     */
    static ConfigRequest of(String path, Map<String, List<String>> parameters, String accept) {
        List<String> parts = Stream.of(path.split("/")).skip(1).map(part -> part.replace("(_)", "/")).toList();
        if (parts.isEmpty() || parts.contains("")) {
            throw unknownPath();
        }
        if (parts.size() <= 2 && DOCUMENT.matcher(parts.getLast()).matches()) {
            return merged(parts, resolves(parameters));
        }
        if (parts.size() == 1) {
            throw unknownPath();
        }
        boolean labelled = parts.size() > 3 || (parts.size() == 3 && !parameters.containsKey("useDefaultLabel"));
        String label = labelled ? parts.get(2) : "";
        String file = String.join("/", parts.subList(labelled ? 3 : 2, parts.size()));
        if (file.length() > MAX_FILE_CHARACTERS || file.contains("..")) {
            throw ProblemException.invalidArgument("path", file,
                    "at most " + MAX_FILE_CHARACTERS + " characters, without two dots in a row");
        }
        Form form = file.isEmpty()
                ? accepted(accept, Form.ENVIRONMENT_V2, Form.ENVIRONMENT)
                : accepted(accept, Form.BYTES, Form.TEXT);
        return new ConfigRequest(form, parts.get(0), parts.get(1), label, file,
                form == Form.TEXT && resolves(parameters));
    }

    EnvironmentQuery query() {
        return new EnvironmentQuery(names(application), names(profiles), names(label));
    }

    /** Returns about how much memory this takes. */
    int bytes() {
        return 2 * (application.length() + profiles.length() + label.length() + file.length());
    }

    private static ConfigRequest merged(List<String> parts, boolean resolve) {
        Matcher name = MERGED.matcher(parts.getLast());
        if (!name.matches()) {
            throw unknownPath();
        }
        Form form = switch (name.group(3)) {
            case "properties" -> Form.PROPERTIES;
            case "json" -> Form.JSON;
            default -> Form.YAML;
        };
        return new ConfigRequest(form, name.group(1), name.group(2), parts.size() == 2 ? parts.getFirst() : "", "",
                resolve);
    }

    private static Form accepted(String accept, Form special, Form usual) {
        return accept.contains(special.mediaType) ? special : usual;
    }

    private static boolean resolves(Map<String, List<String>> parameters) {
        String value = parameters.getOrDefault("resolvePlaceholders", List.of("")).getFirst();
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default -> throw ProblemException.invalidArgument("resolvePlaceholders", value, "true or false");
        };
    }

    private static List<String> names(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    private static ProblemException unknownPath() {
        return new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND,
                "Ask for /{application}/{profile}[/{label}[/{file}]], or for [/{label}]/{application}-{profile}.yml, .properties or .json"));
    }
}
