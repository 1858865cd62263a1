package dev.roster.server.protocol.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.config.effective.ConfigEnvironment;
import dev.roster.server.config.effective.ConfigEnvironment.Source;
import dev.roster.server.config.effective.ConfigEnvironments.Reading;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.config.ConfigRequest.Form;
import java.io.Writer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes a response body in the requested format. Single use, not thread-safe. */
final class AnswerWriter {

    /** Limit (Spring Cloud Config): Characters of a response. */
    private static final int MAX_CHARACTERS = 8 * 1024 * 1024;

    /** An exception from {@link BoundedText} must propagate unwrapped. */
    private static final JsonMapper JSON = JsonMapper.builder().disable(SerializationFeature.WRAP_EXCEPTIONS).build();

    private final ConfigRequest request;
    private final Reading reading;
    private final BoundedText out = new BoundedText();

    record EnvironmentResponse(String name, List<String> profiles, @Nullable String label, String version, String state,
            List<SourceResponse> propertySources) {}

    record SourceResponse(String name, Map<String, Object> source) {}

    record ValueResponse(Object value, String origin) {}

    AnswerWriter(ConfigRequest request, Reading reading) {
        this.request = request;
        this.reading = reading;
    }

    /** Returns the body in UTF-8. */
    byte[] write() {
        switch (request.form()) {
            case ENVIRONMENT, ENVIRONMENT_V2 -> JSON.writeValue(out, environment());
            case PROPERTIES ->
                merged().forEach((name, value) -> out.write((out.text.isEmpty() ? "" : "\n") + name + ": " + value));
            case YAML -> writeYaml(PropertyTree.of(merged()));
            case JSON -> JSON.writeValue(out, PropertyTree.of(merged()));
            case TEXT, BYTES -> out.write(resource());
        }
        return out.text.toString().getBytes(UTF_8);
    }

    /** Config server returns all profiles as one string. */
    private EnvironmentResponse environment() {
        ConfigEnvironment environment = reading.environment();
        return new EnvironmentResponse(request.application(), List.of(request.profiles()),
                request.label().isEmpty() ? null : request.label(),
                environment.version(), environment.state(), environment.sources().stream().map(this::source).toList());
    }

    private SourceResponse source(Source source) {
        Map<String, Object> values = new LinkedHashMap<>();
        source.values()
                .forEach((name, typed) -> values.put(name, request.form() == Form.ENVIRONMENT_V2 && typed.line() > 0
                        ? new ValueResponse(typed.value(), typed.line() + ":" + typed.column())
                        : typed.value()));
        return new SourceResponse(source.name(), values);
    }

    private Map<String, Object> merged() {
        ConfigEnvironment environment = reading.environment();
        Map<String, Object> properties = winners(environment);
        if (request.resolve()) {
            PlaceholderResolver resolver = resolver(environment);
            properties.replaceAll((_, value) -> value instanceof String text ? resolver.resolve(text) : value);
        }
        return properties;
    }

    /**
     * A list comes entirely from the highest-priority source that has it, even if empty. Names with brackets come last,
     * as on Config server.
     */
    private static Map<String, Object> winners(ConfigEnvironment environment) {
        Map<String, Object> properties = new LinkedHashMap<>();
        Map<String, Map<String, Object>> lists = new LinkedHashMap<>();
        for (Source source : environment.sources().reversed()) {
            Map<String, Map<String, Object>> own = new LinkedHashMap<>();
            source.values().forEach((name, typed) -> {
                Matcher index = PropertyTree.INDEX.matcher(name);
                if (index.find()) {
                    own.computeIfAbsent(name.substring(0, index.start()), _ -> new LinkedHashMap<>()).put(name,
                            typed.value());
                } else if (name.contains("[")) {
                    own.computeIfAbsent(name, _ -> new LinkedHashMap<>()).put(name, typed.value());
                } else {
                    properties.put(name, typed.value());
                    lists.remove(name);
                }
            });
            own.keySet().forEach(properties::remove);
            lists.putAll(own);
        }
        lists.values().forEach(properties::putAll);
        return properties;
    }

    /** Boot's loader puts a file that is no map below the key {@code document}. */
    private void writeYaml(Map<String, Object> tree) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        Object document = tree.size() == 1 ? tree.get("document") : null;
        new Yaml(options).dump(document == null || document instanceof Map ? tree : document, out);
    }

    private String resource() {
        String text = reading.findResource(request.file()).orElseThrow(
                () -> new ProblemException(
                        ProblemReport.of(ProblemKind.CONFIG_NOT_FOUND, "There is no text file " + request.file())));
        return request.resolve() && text.contains("${") ? resolver(reading.environment()).resolve(text) : text;
    }

    private static PlaceholderResolver resolver(ConfigEnvironment environment) {
        Map<String, Object> values = new HashMap<>();
        environment.sources()
                .forEach(source -> source.values().forEach((name, typed) -> values.putIfAbsent(name, typed.value())));
        return new PlaceholderResolver(values);
    }

    /** Bounds the output: indentation and escapes can make it many times as long as its documents. */
    private static final class BoundedText extends Writer {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void write(char[] characters, int offset, int length) {
            write(new String(characters, offset, length));
        }

        @Override
        public void write(String more) {
            if (text.length() + more.length() > MAX_CHARACTERS) {
                throw ProblemException.invalidArgument("properties", null,
                        "fewer or shorter ones: a response has at most " + MAX_CHARACTERS + " characters");
            }
            text.append(more);
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
