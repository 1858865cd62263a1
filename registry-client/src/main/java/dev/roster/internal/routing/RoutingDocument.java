package dev.roster.internal.routing;

import dev.roster.api.config.ConfigFormat;
import dev.roster.routing.RoutingRules;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Changes one rule or the canary plan of a routing item. In YAML, all other lines stay as they are. An edit throws
 * {@code InvalidRulesException} if the result is invalid, and is empty if it would lose other lines' comments.
 */
public record RoutingDocument(ConfigFormat format, String text, Map<?, ?> fields) {
    private static final String RULES = "rules";
    private static final String CANARY = "canary";

    /** Empty if the text has no valid rules. */
    public static Optional<RoutingDocument> of(ConfigFormat format, String text) {
        return parse(format, text).map(fields -> new RoutingDocument(format, text, fields));
    }

    public RoutingRules rules() {
        return RoutingRules.read(fields);
    }

    /**
     * Replaces the canary plan.
     *
     * @param plan null to remove it
     */
    public Optional<String> withCanary(@Nullable Map<String, Object> plan) {
        return write(with(CANARY, plan), () -> replaceSection(CANARY, plan));
    }

    /** Adds a rule before the first one that takes all requests, behind which it would not be reached. */
    public Optional<String> withNewRule(Map<String, Object> rule) {
        int index = (int) rules().rules().stream().takeWhile(one -> !one.isUnconditional()).count();
        return withRules(index, index, List.of(rule));
    }

    /**
     * Replaces a rule.
     *
     * @param rule null to remove it
     */
    public Optional<String> withRule(int index, @Nullable Map<String, Object> rule) {
        return withRules(index, index + 1, rule == null ? List.of() : List.of(rule));
    }

    private Optional<String> withRules(int from, int to, List<?> added) {
        Object present = fields.get(RULES);
        List<Object> all = new ArrayList<>(
                present instanceof List<?> list ? list : Stream.ofNullable(present).toList());
        all.subList(from, to).clear();
        all.addAll(from, added);
        return write(with(RULES, all), () -> {
            NodeTuple section = section(RULES);
            if (section == null || all.isEmpty()
                    || (present instanceof List<?> list && list.isEmpty())) {
                return replaceSection(RULES, all);
            }
            if (!(section.getValueNode() instanceof SequenceNode list) || list.getFlowStyle() == FlowStyle.FLOW) {
                return text;
            }
            List<Node> nodes = list.getValue();
            int end = endLine(to == 0 ? section.getKeyNode() : nodes.get(to - 1));
            return splice(from == to ? end : nodes.get(from).getStartMark().getLine(), end,
                    added.isEmpty() ? "" : dump(added).indent(list.getStartMark().getColumn()));
        });
    }

    private Map<Object, Object> with(String name, @Nullable Object value) {
        Map<Object, Object> changed = new LinkedHashMap<>(fields);
        changed.compute(name, (key, old) -> value);
        return changed;
    }

    /** Lines do not fit every layout, such as flow style and anchors, so the result is read back. */
    private Optional<String> write(Map<Object, Object> wanted, Supplier<String> byLines) {
        RoutingRules expected = RoutingRules.read(wanted);
        if (expected.equals(rules())) {
            return Optional.of(text);
        }
        if (format == ConfigFormat.JSON) {
            return Optional.of(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(wanted) + "\n");
        }
        String edited = byLines.get();
        if (of(format, edited).filter(result -> result.rules().equals(expected)).isPresent()) {
            return Optional.of(edited.isBlank() ? RULES + ": []\n" : edited);
        }
        return text.contains("#") ? Optional.empty() : Optional.of(dump(wanted));
    }

    private String replaceSection(String name, @Nullable Object value) {
        NodeTuple section = section(name);
        String lines = value == null ? "" : dump(Map.of(name, value));
        return section == null
                ? splice(Integer.MAX_VALUE, Integer.MAX_VALUE, lines)
                : splice(section.getKeyNode().getStartMark().getLine(), endLine(section.getValueNode()), lines);
    }

    private @Nullable NodeTuple section(String name) {
        return new Yaml().compose(new StringReader(text)) instanceof MappingNode root
                ? root.getValue().stream()
                        .filter(one -> one.getKeyNode() instanceof ScalarNode key && key.getValue().equals(name))
                        .findFirst().orElse(null)
                : null;
    }

    /** The line after a node's last value. A block's own end lies behind the comments of what follows it. */
    private static int endLine(Node node) {
        if (node instanceof MappingNode map && map.getFlowStyle() != FlowStyle.FLOW) {
            return endLine(map.getValue().get(map.getValue().size() - 1).getValueNode());
        }
        if (node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW) {
            return endLine(list.getValue().get(list.getValue().size() - 1));
        }
        return node.getEndMark().getLine() + Integer.signum(node.getEndMark().getColumn());
    }

    private String splice(int from, int to, String lines) {
        return Stream.of(text.lines().limit(from), lines.lines(), text.lines().skip(to)).flatMap(part -> part)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String dump(Object value) {
        return new Yaml().dump(value);
    }

    /** Returns the fields of a document; empty unless it has valid rules. */
    private static Optional<Map<?, ?>> parse(ConfigFormat format, String text) {
        try {
            Object root = format == ConfigFormat.JSON
                    ? JsonMapper.shared().readValue(text, Object.class)
                    : new Yaml(new DatesAsText()).load(text);
            if (!((root == null ? Map.of() : root) instanceof Map<?, ?> fields)) {
                return Optional.empty();
            }
            return Optional.of(RoutingRules.read(fields)).map(valid -> fields);
        } catch (YAMLException | JacksonException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Like Spring and the server, reads the version 2026-01-31 as text. */
    private static final class DatesAsText extends SafeConstructor {
        DatesAsText() {
            super(new LoaderOptions());
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
