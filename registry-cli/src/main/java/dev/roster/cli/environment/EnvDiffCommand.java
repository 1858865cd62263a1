package dev.roster.cli.environment;

import dev.roster.api.config.PromotableItem;
import dev.roster.api.config.PromotedProperty;
import dev.roster.api.config.PromotionComparison;
import dev.roster.api.config.PromotionObstacle;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two environments as a whole. */
@Command(name = "diff", description = "Lists the items and properties in which two environments differ. Secrets are masked.", footer = "%nExample: bin/roster env diff staging production")
final class EnvDiffCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "A", description = "One environment.")
    private String first = "";

    @Parameters(index = "1", paramLabel = "B", description = "The other.")
    private String second = "";

    @Option(names = "--exit-code", description = "Exit with 3 if anything differs.")
    private boolean exitCode;

    @Override
    protected Result run(NamespaceApi api) {
        // A misspelled name must not pass for an empty environment.
        Stream.of(first, second)
                .forEach(name -> api.client().api().tell(ApiCall.get("/environments/{namespace}", name)));
        PromotionComparison found = api.ask(ApiCall.get("/namespaces/{namespace}/config-promotions/comparison", second)
                .query("from", first).query("byProperty", true).patient(Duration.ofMinutes(1)),
                PromotionComparison.class);
        Table table = new Table("ITEM", "PROPERTY", first, second, "NOTE");
        for (PromotableItem item : found.items()) {
            List<PromotedProperty> properties = item.properties();
            if (properties == null || properties.isEmpty() || item.fromVersion() == null || item.toVersion() == null) {
                table.add(item.name(), null, version(item.fromVersion()), version(item.toVersion()), note(item));
            } else {
                properties.forEach(one -> table.add(item.name(), one.name(), value(one.after()), value(one.before()),
                        one.kept() == null
                                ? null
                                : one.kept() == PromotionObstacle.SECRET
                                        ? "secret; may be equal"
                                        : "environment-specific"));
            }
        }
        boolean same = found.items().isEmpty();
        return Result.of(found, (same ? "No item differs." : table.toString().stripTrailing())
                + (found.complete()
                        ? ""
                        : "\nThere is too much to compare: more may differ, and some listed items may be equal."))
                .with(exitCode && !same ? ExitCode.CONFLICT : ExitCode.DONE);
    }

    private String note(PromotableItem item) {
        if (item.fromVersion() == null || item.toVersion() == null) {
            return "only in " + (item.toVersion() == null ? first : second);
        }
        return item.properties() == null ? "the texts differ" : "only comments, layout or order differ";
    }

    private static @Nullable String version(@Nullable Long version) {
        return version == null ? null : "version " + version;
    }

    private static String value(@Nullable String value) {
        return value == null ? "(not set)" : value.replace("\n", ", ");
    }
}
