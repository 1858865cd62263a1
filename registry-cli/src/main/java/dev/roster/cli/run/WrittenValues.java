package dev.roster.cli.run;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.TextDiff;
import dev.roster.client.ApiCall;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Gives a program the values as they are written, where Spring's reading of them would surprise it. */
final class WrittenValues {
    private static final Pattern CONVERTED = Pattern.compile("true|false|NaN|-?(Infinity|\\d[\\d.E-]*)");

    private final NamespaceApi api;
    private final Map<String, List<ScalarEvent>> scalars = new HashMap<>();

    private WrittenValues(NamespaceApi api) {
        this.api = api;
    }

    /** Returns an application's configuration, in which no secret has a placeholder, and YAML's 1.10 is not 1.1. */
    static EffectiveConfig read(NamespaceApi api, String application, @Nullable String profiles) {
        ApiCall call = api.get("/effective-config").query("application", application).query("profiles", profiles);
        EffectiveConfig config = api.ask(call, EffectiveConfig.class);
        Set<String> secrets = api.ask(call.query("secrets", "masked"), EffectiveConfig.class).properties().stream()
                .filter(one -> one.chosen().value().contains(TextDiff.MASK)).map(EffectiveProperty::name)
                .collect(Collectors.toSet());
        WrittenValues written = new WrittenValues(api);
        List<EffectiveProperty> properties = config.properties().stream().map(one -> {
            PropertyOrigin at = one.chosen();
            String value = secrets.contains(one.name())
                    ? at.value().replace("${", "\\${")
                    : written.text(at, one.name().endsWith("]"));
            return new EffectiveProperty(one.name(),
                    new PropertyOrigin(value, at.item(), at.version(), at.gray(), at.line(), at.column()),
                    one.overridden(), one.open());
        }).toList();
        return new EffectiveConfig(config.namespace(), config.application(), config.profiles(), config.revision(),
                config.items(), properties, config.complete(), config.springBoot(), config.otherSpringBoot(),
                config.documents());
    }

    /** The value is the scalar after the property's key, or the first one for an element of a list. */
    private String text(PropertyOrigin at, boolean element) {
        if (!CONVERTED.matcher(at.value()).matches()) {
            return at.value();
        }
        return scalars.computeIfAbsent(at.item(), item -> scalars(api.version(item, at.version()))).stream()
                .dropWhile(one -> one.getStartMark().getLine() + 1 < at.line()
                        || (one.getStartMark().getLine() + 1 == at.line()
                                && one.getStartMark().getColumn() + 1 < at.column()))
                .skip(element ? 0 : 1).limit(1).filter(ScalarEvent::isPlain).map(ScalarEvent::getValue)
                .filter(text -> text.matches("[+-]?[\\w.][\\w.:+-]*")
                        && String.valueOf(new Yaml().<Object>load(text)).equals(at.value()))
                .findFirst().orElse(at.value());
    }

    private static List<ScalarEvent> scalars(ConfigItem item) {
        return item.format() != ConfigFormat.YAML
                ? List.of()
                : StreamSupport.stream(new Yaml().parse(new StringReader(item.content())).spliterator(), false)
                        .filter(ScalarEvent.class::isInstance).map(ScalarEvent.class::cast).toList();
    }
}
