package dev.roster.server.config.format;

import dev.roster.server.config.format.SourceNode.Style;
import java.util.Objects;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Tag;

/** Keeps Spring's loader from converting keys and values, for programs that take them as text. */
public final class WrittenScalars {

    private WrittenScalars() {}

    /** Returns valid YAML with quotes around scalars such as {@code 1.10}, {@code 01234} and {@code NO}. Lines stay. */
    public static String quote(String yaml) {
        StringBuilder quoted = new StringBuilder();
        int copied = 0;
        for (SourceNode scalar : YamlSource.read(yaml).stream().flatMap(WrittenScalars::converted).toList()) {
            String written = yaml.substring(scalar.valueStart(), scalar.end());
            // Quotes around what reads back the same would turn a key from an index into a name.
            if (!written.matches("true|false|0|-?[1-9]\\d*")
                    && !yaml.substring(scalar.start(), scalar.valueStart()).contains("!")) {
                quoted.append(yaml, copied, scalar.valueStart()).append('"').append(written).append('"');
                copied = scalar.end();
            }
        }
        return copied == 0 ? yaml : quoted.append(yaml, copied, yaml.length()).toString();
    }

    private static Stream<SourceNode> converted(SourceNode node) {
        return node.style() == Style.PLAIN
                && Stream.of(Tag.INT, Tag.FLOAT, Tag.BOOL).anyMatch(tag -> tag.equals(node.tag()))
                        ? Stream.of(node)
                        : node.entries().stream().flatMap(entry -> Stream.of(entry.keyNode(), entry.value()))
                                .filter(Objects::nonNull)
                                .flatMap(WrittenScalars::converted);
    }
}
