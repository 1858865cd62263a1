package dev.roster.cli.change;

import dev.roster.api.config.HistoryEntry;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.overview.Activity;
import dev.roster.api.overview.ActivityEntry;
import dev.roster.api.overview.RecentChange;
import dev.roster.api.overview.VersionEffect;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.client.ApiCall;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The timeline of a namespace or an application. */
@Command(name = "activity", description = "Lists what has changed, the newest first: configuration, flags, routing, deployments and instances.", footer = "%nExample: bin/roster activity --since=1h --application=orders")
public final class ActivityCommand extends ApiCommand {
    private static final int PAGE = 50;

    @Mixin
    private final NamespaceOptions namespace = new NamespaceOptions();

    @Option(names = "--since", paramLabel = "DURATION", description = "How far back. Default: 24h.")
    private Duration since = Duration.ofHours(24);

    @Option(names = "--application", paramLabel = "NAME", description = "Only its changes, the shared ones, and those of the services that it calls.")
    private @Nullable String application;

    @Option(names = "--topics", paramLabel = "A,B", description = "Only some of those that the column TOPIC names.")
    private @Nullable String topics;

    @Option(names = "--by", paramLabel = "USER", description = "Only the changes of users whose names contain this.")
    private @Nullable String by;

    @Option(names = "--property", paramLabel = "NAME", description = "Only changes of properties and flags whose names contain this, in any spelling.")
    private @Nullable String property;

    @Option(names = "--limit", paramLabel = "NUMBER", description = "How many entries. Default: 100.")
    private int limit = 100;

    @Override
    protected NamespaceOptions options() {
        return namespace;
    }

    @Override
    protected Result run(NamespaceApi api) {
        Instant start = api.terminal().time().now().minus(since);
        ApiCall call = api.get("/activity").query("since", start).query("application", application)
                .query("topics", topics).query("by", by).query("property", property).query("details", true);
        List<ActivityEntry> all = new ArrayList<>();
        String cursor = null;
        do {
            Activity page = api.ask(call.query("limit", Math.min(PAGE, limit - all.size())).query("before", cursor),
                    Activity.class);
            all.addAll(page.entries());
            if (cursor == null && page.restoredAt() != null && page.restoredAt().isAfter(start)) {
                api.terminal().err()
                        .println("roster: A backup was restored at " + page.restoredAt().truncatedTo(ChronoUnit.SECONDS)
                                + ". The changes that it replaced are not listed.");
            }
            cursor = page.nextCursor();
        } while (cursor != null && all.size() < limit);
        if (cursor != null) {
            api.terminal().err().println("roster: There are older entries; --limit shows more.");
        }
        Table table = new Table("AT", "TOPIC", "NAME", "BY", "CHANGE");
        all.forEach(entry -> add(table, entry));
        return Result.of(all, table.toString());
    }

    private static void add(Table table, ActivityEntry entry) {
        BiConsumer<@Nullable String, String> row = (by, text) -> table.add(entry.at(), entry.topic(), entry.name(), by,
                text);
        HistoryEntry decision = entry.decision();
        Optional.ofNullable(entry.canary()).ifPresent(one -> row.accept(one.by(), words("canary", one.version(),
                decision != null && one.status().equals("running")
                        ? decision.kind()
                        : one.status(),
                decision == null ? null : "at step " + decision.step() + ", " + decision.percent() + " %",
                one.cause())));
        if (decision != null && entry.changeSet() != null) {
            row.accept(decision.by(), words("change set", entry.changeSet().id(), decision.kind(), decision.comment()));
        }
        Optional.ofNullable(entry.logLevel())
                .ifPresent(one -> row.accept(one.state() == LogLevelState.ENDED ? null : one.setBy(),
                        words(one.logger(), one.level(), "on", Objects.toString(one.instance(), "all instances"),
                                one.state() == LogLevelState.ENDED ? "ended early" : "for",
                                one.state() == LogLevelState.ENDED ? null : one.duration())));
        Optional.ofNullable(entry.rotated()).ifPresent(all -> row.accept(null, "rotated " + String.join(", ", all)));
        RecentChange change = entry.change();
        if (entry.restarts() != null) {
            row.accept(null, entry.restarts() + (entry.restarts() == 1 ? " routine restart" : " routine restarts"));
        } else if (change != null) {
            Optional.ofNullable(change.version())
                    .ifPresent(one -> table.add(entry.at(), entry.topic(), entry.name() + "@" + one.version(),
                            one.publishedBy(),
                            words(one.action(),
                                    entry.changeSet() == null ? null : "by change set " + entry.changeSet().id(),
                                    one.writtenBy() == null ? null : "of " + String.join(", ", one.writtenBy()),
                                    values(entry.effect()), one.comment() == null ? null : "(" + one.comment() + ")")));
            Optional.ofNullable(change.grayEvent()).ifPresent(one -> row.accept(one.by(),
                    words("gray release of version", change.number(), one.kind(), one.detail())));
            Optional.ofNullable(change.maintenance())
                    .ifPresent(one -> row.accept(one.by(), words("maintenance:", one.reason())));
            Optional.ofNullable(change.instance())
                    .ifPresent(one -> row.accept(one.by(),
                            words(one.id(), change.number() > 1 ? "and " + (change.number() - 1) + " more" : null,
                                    one.kind(), switch (one.kind()) {
                                        case REGISTERED -> one.version();
                                        case STATUS -> one.status();
                                        case WEIGHT -> String.valueOf(one.weight());
                                        case LEFT -> one.cause();
                                    }, one.detail())));
        }
    }

    private static @Nullable String values(@Nullable VersionEffect effect) {
        return effect == null
                ? null
                : effect.values().stream()
                        .map(one -> one.name() + ": " + Objects.toString(one.before(), "not set") + " -> "
                                + Objects.toString(one.after(), "not set"))
                        .collect(Collectors.joining(", "))
                        + (effect.count() > effect.values().size()
                                ? " and " + (effect.count() - effect.values().size()) + " more"
                                : "");
    }

    private static String words(@Nullable Object... parts) {
        return Arrays.stream(parts).filter(part -> part != null && !part.equals("")).map(Table::cell)
                .collect(Collectors.joining(" "));
    }
}
