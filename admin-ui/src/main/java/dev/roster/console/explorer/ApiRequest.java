package dev.roster.console.explorer;

import dev.roster.client.ApiCall;
import dev.roster.console.explorer.Operation.Parameter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** An operation with the values of its form. Fields that the operation does not document are ignored. */
record ApiRequest(Operation operation, Map<String, String> form) {
    static final String BASE = "/api/v1";
    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]+)}");
    private static final int MAX_VALUE_LENGTH = 4_000;
    /** Longer than the API lets a long poll wait. */
    private static final Duration LONG_POLL = Duration.ofSeconds(30);

    /** Fills in examples, but never the target of a write: one click must not delete what an example happens to name. */
    static ApiRequest example(Operation operation, String namespace) {
        Map<String, String> form = new LinkedHashMap<>();
        operation.parameters().stream().filter(parameter -> parameter.required() && operation.reads())
                .forEach(parameter -> form.put(parameter.field(), parameter.example()));
        form.put("path.namespace", namespace);
        Optional.ofNullable(operation.body()).ifPresent(body -> form.put("body", body.example()));
        return new ApiRequest(operation, form);
    }

    /** Returns message keys by field, for values that no request can carry. The server validates the rest. */
    Map<String, String> errors() {
        Map<String, String> errors = new LinkedHashMap<>();
        for (Parameter parameter : operation.parameters()) {
            String value = value(parameter);
            if (value.isEmpty() && parameter.required()) {
                errors.put(parameter.field(), "explorer.invalid.missing");
            } else if (value.length() > MAX_VALUE_LENGTH) {
                errors.put(parameter.field(), "explorer.invalid.long");
            } else if (parameter.in().equals("header") && !value.matches("[ -~]*")) {
                errors.put(parameter.field(), "explorer.invalid.header");
            } else if (parameter.in().equals("path")
                    && segments(parameter.name()).stream().anyMatch(segment -> segment.matches("\\.{0,2}"))) {
                errors.put(parameter.field(), "explorer.invalid.path");
            }
        }
        return errors;
    }

    ApiCall call() {
        ApiCall call = withTarget(operation.path().substring(BASE.length()), operation.method());
        for (Map.Entry<String, String> header : headers().entrySet()) {
            call = call.header(header.getKey(), header.getValue());
        }
        return (body().isEmpty() ? call : call.body(body().getBytes(StandardCharsets.UTF_8))).patient(LONG_POLL);
    }

    String curl(String server) {
        String target = withTarget(operation.path(), "GET").toString().substring("GET ".length());
        List<String> lines = new ArrayList<>(List.of("curl -X " + operation.method() + " " + quoted(server + target),
                "-H \"Authorization: Bearer $TOKEN\""));
        headers().forEach((name, value) -> lines.add("-H " + quoted(name + ": " + value)));
        if (!body().isEmpty()) {
            lines.add("--data-raw " + quoted(body()));
        } else if (operation.body() != null && !operation.takesJson()) {
            lines.add("--data-binary @FILE");
        }
        if (operation.produces().equals(Operation.BYTES)) {
            lines.add("--output FILE");
        }
        return String.join(" \\\n  ", lines);
    }

    private ApiCall withTarget(String path, String method) {
        Object[] values = VARIABLE.matcher(path).results().flatMap(name -> segments(name.group(1)).stream()).toArray();
        String template = VARIABLE.matcher(path)
                .replaceAll(name -> ("/" + name.group()).repeat(segments(name.group(1)).size()).substring(1));
        ApiCall call = switch (method) {
            case "GET" -> ApiCall.get(template, values);
            case "PUT" -> ApiCall.put(template, values);
            case "POST" -> ApiCall.post(template, values);
            case "DELETE" -> ApiCall.delete(template, values);
            default -> throw new IllegalStateException(method + " is not sendable");
        };
        for (Parameter parameter : filled("query")) {
            for (String value : value(parameter).split(", *", parameter.schema().isList() ? -1 : 1)) {
                call = call.query(parameter.name(), value);
            }
        }
        return call;
    }

    /** Only the path of a key spans segments. In any other variable, a slash would select another operation. */
    private List<String> segments(String variable) {
        return List.of(form.getOrDefault("path." + variable, "").split("/", variable.equals("path") ? -1 : 1));
    }

    private Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Accept", operation.produces());
        Optional.ofNullable(operation.body()).ifPresent(body -> headers.put("Content-Type", body.mediaType()));
        filled("header").forEach(header -> headers.put(header.name(), value(header)));
        return headers;
    }

    private String body() {
        return operation.takesJson() ? form.getOrDefault("body", "").replace("\r\n", "\n").strip() : "";
    }

    private List<Parameter> filled(String in) {
        return operation.parameters().stream()
                .filter(parameter -> parameter.in().equals(in) && !value(parameter).isEmpty()).toList();
    }

    private String value(Parameter parameter) {
        String value = form.getOrDefault(parameter.field(), "");
        // The API's default is plain text for a user who may read secrets, which a page shows only on request.
        return value.isEmpty() && parameter.field().equals("query.secrets") ? "masked" : value;
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
