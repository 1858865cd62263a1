package dev.roster.system.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The file of rules that operators get. Tests change nothing in it but the hold times: expressions, windows and thresholds stay. */
public final class Rules {
    static final Path FILE = Path.of("..", "helm", "roster", "monitoring", "rules.yaml");

    /** Ten minutes become five seconds. */
    static final int FASTER = 120;

    private static final Pattern HOLD = Pattern.compile("(?m)(?<=^ {8}for: )\\w+$");

    private Rules() {}

    static List<JsonNode> all() {
        Object file = new Yaml(new SafeConstructor(new LoaderOptions())).load(text());
        JsonNode tree = JsonMapper.shared().valueToTree(file);
        return tree.path("groups").valueStream().flatMap(group -> group.path("rules").valueStream()).toList();
    }

    static List<String> names() {
        return all().stream().map(rule -> rule.path("alert").asString()).toList();
    }

    /** Returns the file with hold times that a test can wait for. */
    static String faster() {
        return withHoldTimes(hold -> hold.dividedBy(FASTER));
    }

    /** Returns the file with rules that fire at the first sight of their condition. */
    static String withoutHoldTimes() {
        return withHoldTimes(_ -> Duration.ZERO);
    }

    private static String withHoldTimes(UnaryOperator<Duration> change) {
        return HOLD.matcher(text()).replaceAll(
                hold -> change.apply(Duration.parse("PT" + hold.group().toUpperCase(Locale.ROOT))).toMillis() + "ms");
    }

    public static String text() {
        try {
            return Files.readString(FILE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
