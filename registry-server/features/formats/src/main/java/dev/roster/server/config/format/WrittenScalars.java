package dev.roster.server.config.format;

import java.io.StringReader;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Keeps Spring's loader from converting keys and values, for programs that take them as text. */
public final class WrittenScalars {
    private static final Set<Tag> CONVERTED = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL);
    /** These read back the same. Quotes would turn such a key from an index into a name. */
    private static final Pattern UNCHANGED = Pattern.compile("true|false|0|-?[1-9]\\d*");

    private WrittenScalars() {}

    /** Returns valid YAML with quotes around scalars such as {@code 1.10}, {@code 01234} and {@code NO}. Lines stay. */
    public static String quote(String yaml) {
        Resolver resolver = new Resolver();
        int[] text = yaml.codePoints().toArray();
        StringBuilder quoted = new StringBuilder();
        int copied = 0;
        for (Event event : new Yaml().parse(new StringReader(yaml))) {
            if (event instanceof ScalarEvent scalar && scalar.isPlain() && scalar.getTag() == null
                    && !UNCHANGED.matcher(scalar.getValue()).matches()
                    && CONVERTED.contains(resolver.resolve(NodeId.scalar, scalar.getValue(), true))) {
                // The start mark is that of its anchor.
                int end = scalar.getEndMark().getIndex();
                quoted.append(new String(text, copied, end - scalar.getValue().length() - copied)).append('"')
                        .append(scalar.getValue()).append('"');
                copied = end;
            }
        }
        return quoted.append(new String(text, copied, text.length - copied)).toString();
    }
}
