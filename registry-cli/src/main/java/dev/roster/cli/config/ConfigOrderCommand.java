package dev.roster.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.type.TypeReference;

/** Names the properties that change when applications move from the client of Spring Cloud Config to the starter. */
@Command(name = "order", description = "Lists the properties that differ between Config server's order and the starter's.", footer = "%nExample: bin/roster config order orders --profiles=prod,eu")
final class ConfigOrderCommand implements Callable<String> {

    private static final Set<ConfigFormat> WITH_PROPERTIES = Set.of(ConfigFormat.YAML, ConfigFormat.PROPERTIES,
            ConfigFormat.JSON);
    private static final String SHARED = "application";

    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Parameters(paramLabel = "APPLICATION", arity = "0..*", description = "The applications. Default: all, as derived from item names.")
    private List<String> applications = new ArrayList<>();

    @Option(names = "--profiles", paramLabel = "A,B", description = "The active profiles. Default: each that has an item application-PROFILE, in turn.")
    private @Nullable String profiles;

    @Override
    public String call() throws IOException, Refused {
        List<String> items = items();
        if (items.isEmpty()) {
            throw new Refused(
                    "The namespace has no item with properties. Name another with --namespace=….");
        }
        List<String> shared = Stream.concat(Stream.of("default"),
                items.stream().filter(item -> item.startsWith(SHARED + "-"))
                        .map(item -> item.substring(SHARED.length() + 1)))
                .distinct().toList();
        List<String> turns = profiles == null ? shared : List.of(profiles);
        List<String> names = applications.isEmpty() ? applicationsOf(items, shared) : applications;
        StringBuilder report = new StringBuilder();
        int differences = 0;
        for (String application : names) {
            for (String active : turns) {
                ConfigComparison comparison = compare(application, active);
                differences += comparison.differences().size();
                report.append(describe(application + " with " + active, comparison));
            }
        }
        return report + "Differences: %s. Applications: %s. Profiles: %s.".formatted(differences, names.size(),
                String.join("; ", turns));
    }

    private List<String> items() throws IOException, Refused {
        List<String> items = new ArrayList<>();
        String cursor = null;
        do {
            try (InputStream body = config.server.get(
                    config.path() + "/configs?limit=1000" + (cursor == null ? "" : "&cursor=" + encoded(cursor)))) {
                Page<ConfigSummary> page = Json.MAPPER.readValue(body, new TypeReference<Page<ConfigSummary>>() {});
                page.items().stream().filter(item -> WITH_PROPERTIES.contains(item.format()))
                        .forEach(item -> items.add(item.name()));
                cursor = page.nextCursor();
            }
        } while (cursor != null);
        return items;
    }

    /** Only the known profiles distinguish {@code orders-prod} from {@code orders-api}. */
    private List<String> applicationsOf(List<String> items, List<String> shared) {
        String known = Stream
                .concat(shared.stream(),
                        Optional.ofNullable(profiles).stream().flatMap(list -> Stream.of(list.split(","))))
                .map(Pattern::quote).collect(Collectors.joining("|"));
        Pattern suffix = Pattern.compile("-(" + known + ")$");
        return items.stream().map(item -> suffix.matcher(item).replaceFirst("")).filter(name -> !name.equals(SHARED))
                .distinct().toList();
    }

    private ConfigComparison compare(String application, String active) throws IOException, Refused {
        try (InputStream body = config.server
                .get(config.path() + "/effective-config/comparison?order=config-server&secrets=masked&application="
                        + encoded(application) + "&profiles=" + encoded(active))) {
            return Json.MAPPER.readValue(body, ConfigComparison.class);
        }
    }

    private static String describe(String heading, ConfigComparison comparison) {
        StringBuilder text = new StringBuilder();
        for (ConfigDifference difference : comparison.differences()) {
            text.append("  %s%n    Config server: %s%n    starter:       %s%n".formatted(difference.name(),
                    describe(difference.from()), describe(difference.to())));
        }
        if (!comparison.complete()) {
            text.append("  There are too many properties to compare them all.\n");
        }
        return text.isEmpty() ? "" : heading + "\n" + text;
    }

    private static String describe(@Nullable PropertyOrigin origin) {
        return origin == null
                ? "not set"
                : Json.MAPPER.writeValueAsString(origin.value()) + " from " + origin.item() + ":" + origin.line();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
