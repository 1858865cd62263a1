package dev.roster.cli.config;

import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveItem;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.InstanceValue;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.config.RunningValues;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.internal.CipherMask;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows why an application has its values, and which of its instances have others. */
@Command(name = "explain", description = "Shows the properties of an application, where each comes from, and which running instances use something else.", footer = "%nExample: bin/roster config explain orders spring.datasource --profiles=production")
final class ExplainCommand extends ApiCommand {
    private static final int MAX_NAMED = 3;

    @Parameters(index = "0", paramLabel = "APPLICATION", description = "Its name.")
    private String application = "";

    @Parameters(index = "1", paramLabel = "PROPERTY", arity = "0..1", description = "Optional: only this property, or those below it.")
    private @Nullable String property;

    @Option(names = "--profiles", paramLabel = "A,B", description = "Its Spring profiles.")
    private @Nullable String profiles;

    @Option(names = "--instance", paramLabel = "ID", description = "Only this instance, with its profiles.")
    private @Nullable String instance;

    @Override
    protected Result run(NamespaceApi api) throws Refused {
        EffectiveConfig config = CipherMask.mask(api.ask(
                api.get("/effective-config").query("application", application).query("profiles", profiles)
                        .query("instance", instance).query("running", true).query("prefix", property)
                        .query("secrets", "cipher"),
                EffectiveConfig.class));
        RunningValues running = Objects.requireNonNull(config.running());
        Map<String, EffectiveProperty> properties = config.properties().stream()
                .collect(Collectors.toMap(EffectiveProperty::name, one -> one));
        Map<String, List<InstanceValue>> others = running.values().stream()
                .collect(Collectors.groupingBy(InstanceValue::property));
        SortedSet<String> names = new TreeSet<>(properties.keySet());
        names.addAll(others.keySet());
        if (names.isEmpty()) {
            throw new Refused("None of the items " + config.items().stream().map(EffectiveItem::name).toList()
                    + " in namespace " + api.namespace() + " sets "
                    + Objects.requireNonNullElse(property, "a property") + ".");
        }
        Table table = new Table("PROPERTY", "VALUE", "FROM", "OVERRIDES");
        for (String name : names) {
            EffectiveProperty one = properties.get(name);
            if (one == null) {
                table.add(name, value(null), null, null);
            } else {
                table.add(name, value(one.chosen()), place(one.chosen()), one.overridden().stream()
                        .map(other -> other.value() + " from " + place(other)).collect(Collectors.joining("; ")));
            }
            others.getOrDefault(name, List.of()).forEach(other -> add(table, other));
        }
        if (!config.complete()) {
            api.terminal().err().println("roster: There are more properties. Name a prefix to see them.");
        }
        return Result.of(config, table + "\n" + summary(running));
    }

    private static void add(Table table, InstanceValue one) {
        int more = one.instances().size() - MAX_NAMED;
        String on = "  on " + one.instances().stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
        PropertyOrigin value = one.value();
        String state = Table.cell(one.state()).replace('_', ' ')
                + (one.detail() == null ? "" : " (" + one.detail() + ")");
        switch (one.state()) {
            case IN_EFFECT ->
                table.add(on, value(value), (value == null ? "" : place(value) + "; ") + one.detail(), null);
            case NEEDS_RESTART -> table.add(on, "its startup value",
                    state + (value == null ? "" : "; it was " + value(value) + " before the change"), null);
            case OVERRIDDEN -> table.add(on, "not reported", state, null);
            default -> table.add(on, value(value), state, null);
        }
    }

    private static String summary(RunningValues running) {
        if (running.instances() == 0) {
            return "No running instance reports on this configuration. Its environment and command line may override it.";
        }
        return running.instances() + " running instance(s). " + (running.complete()
                ? "Each has these values, unless a line names it."
                : "Not every instance or property is reported, so more may differ.");
    }

    private static String value(@Nullable PropertyOrigin origin) {
        return origin == null ? "not set" : origin.value().isEmpty() ? "\"\"" : origin.value();
    }

    private static String place(PropertyOrigin origin) {
        return origin.item() + ":" + origin.line() + " (version " + origin.version() + ")";
    }
}
