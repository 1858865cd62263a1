package dev.roster.cli.config;

import dev.roster.api.Problem;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.GitFile;
import dev.roster.api.config.GitProposal;
import dev.roster.api.config.PromotableItem;
import dev.roster.api.config.PromotableProperty;
import dev.roster.api.config.PromotedProperty;
import dev.roster.api.config.PromotionComparison;
import dev.roster.api.config.PromotionDraft;
import dev.roster.api.config.PromotionObstacle;
import dev.roster.api.config.PromotionRequest;
import dev.roster.api.config.PromotionResult;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.git.Checkout;
import dev.roster.cli.publish.ChangeSets;
import dev.roster.cli.publish.TextDiff;
import dev.roster.client.ApiCall;
import dev.roster.internal.CipherMask;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/** Lists what differs in another environment, and promotes selected differences as one change set. */
@Command(name = "promote", description = "Copies properties or items of another namespace into a change set, or into a branch or checkout of Git. Without --property and --item, lists the differences.", footer = "%nExample: bin/roster config promote orders --from=staging --namespace=production --property=pool.size --preview")
final class ConfigPromoteCommand extends ApiCommand {
    private static final Set<ConfigFormat> WITH_PROPERTIES = Set.of(ConfigFormat.YAML, ConfigFormat.JSON,
            ConfigFormat.PROPERTIES);

    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Parameters(paramLabel = "APPLICATION", arity = "0..1", description = "Whose properties to compare. Without it, only whole items are compared.")
    private @Nullable String application;

    @Option(names = "--from", required = true, paramLabel = "NAME", description = "The source namespace. The target is --namespace.")
    private String from = "";

    @Option(names = "--from-profiles", paramLabel = "A,B", description = "The application's profiles in the source.")
    private @Nullable String fromProfiles;

    @Option(names = "--to-profiles", paramLabel = "A,B", description = "Its profiles in the target; by default the same.")
    private @Nullable String toProfiles;

    @Option(names = "--property", paramLabel = "NAME", description = "A property or list to promote. Can be repeated.")
    private List<String> properties = new ArrayList<>();

    @Option(names = "--item", paramLabel = "NAME", description = "A whole item to promote, without its secrets and their logins. Can be repeated.")
    private List<String> items = new ArrayList<>();

    @Option(names = "--include-secrets", description = "Let whole items replace, add and remove the target's secrets and their logins.")
    private boolean includeSecrets;

    @Option(names = "--preview", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Show what would change, and create nothing.")
    private boolean preview;

    @Option(names = "--revision", paramLabel = "NUMBER", description = "Fail if either side changed after the list or preview that printed this revision.")
    private @Nullable Long revision;

    @Option(names = "--title", paramLabel = "TEXT", description = "Title of the change set or commit.")
    private @Nullable String title;

    @Option(names = "--branch", paramLabel = "NAME", description = "If the target follows Git: push the change as this new branch, for a pull request.")
    private @Nullable String branch;

    @Option(names = "--to-folder", paramLabel = "FOLDER", description = "If the target follows Git: write the changed files into this checkout.")
    private @Nullable Path folder;

    @Override
    protected Result run(NamespaceApi api) throws IOException, Refused {
        if (properties.isEmpty() && items.isEmpty()) {
            PromotionComparison comparison = compare();
            return Result.of(comparison, describe(comparison));
        }
        Checkout checkout = folder == null ? null : Checkout.of(folder);
        boolean toGit = !preview && (branch != null || checkout != null);
        PromotionResult planned = plan(api, !toGit);
        if (planned.drafts().isEmpty()) {
            return Result.of(planned, "Nothing to promote to " + api.namespace() + ".");
        }
        GitProposal git = planned.git();
        if (git != null && checkout != null) {
            checkout.write(git.files());
        }
        if (preview || toGit) {
            return Result.of(planned, describe(planned, false));
        }
        Optional<ChangeSet> earlier = findEarlier(api, planned);
        PromotionResult result = earlier.isPresent()
                ? new PromotionResult(planned.revision(), earlier.get(), planned.drafts(), planned.rejections(), null,
                        planned.deletions())
                : promote(planned.revision(), false);
        return Result.of(result, describe(result, earlier.isPresent()));
    }

    /** Previews or promotes what is left of the selection. The server rejects each part that has nothing to promote. */
    private PromotionResult plan(NamespaceApi api, boolean isPreview) throws IOException, Refused {
        while (!properties.isEmpty() || !items.isEmpty()) {
            try {
                return promote(revision, isPreview);
            } catch (Refused e) {
                Problem problem = e.problem().orElseThrow(() -> e);
                if (!items.removeIf(item -> isItemDone(api, problem, item))
                        && !properties.removeIf(name -> isPropertyDone(api, problem, name))) {
                    throw e;
                }
            }
        }
        return new PromotionResult(compare().revision(), null, List.of());
    }

    private boolean isItemDone(NamespaceApi api, Problem problem, String item) {
        if (expects(problem, "items", item, "an item that differs")) {
            // A deleted item has a history, and a misspelled one has none.
            return api.find(api.get("/configs/{item}/versions", item).query("limit", 1), JsonNode.class)
                    .filter(page -> !page.path("items").isEmpty()).isPresent();
        }
        boolean kept = expects(problem, "items", item, "a difference that is not marked");
        // In other formats one secret blocks the whole text, whatever else differs.
        if (!kept || findItem(api, api.namespace(), item).isEmpty()
                || findItem(api, from, item).filter(one -> WITH_PROPERTIES.contains(one.format())).isEmpty()) {
            return false;
        }
        api.terminal().err().println(Diagnostic.of(item, Diagnostic.Severity.NOTE,
                "Only what stays may differ. "
                        + problem.violations().stream().map(one -> one.expected().split("\\. ", 2))
                                .filter(parts -> parts.length == 2).map(parts -> Table.cell(parts[1]) + ".").findFirst()
                                .orElse("These properties are environment-specific.")));
        return true;
    }

    /** A name that the target does not have may be misspelled. */
    private boolean isPropertyDone(NamespaceApi api, Problem problem, String name) {
        return expects(problem, "properties", name, "a property that differs") && api
                .ask(api.get("/effective-config").query("application", application)
                        .query("profiles", toProfiles == null ? fromProfiles : toProfiles).query("prefix", name)
                        .query("secrets", "masked"), EffectiveConfig.class)
                .properties().stream()
                .anyMatch(one -> relaxed(withoutIndex(one.name())).equals(relaxed(name)));
    }

    private static boolean expects(Problem problem, String field, String value, String expected) {
        return problem.violations().stream().anyMatch(
                one -> one.field().equals(field) && value.equals(one.value()) && one.expected().startsWith(expected));
    }

    private static String withoutIndex(String name) {
        return name.replaceFirst("\\[\\d+].*", "");
    }

    private static String relaxed(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    private static Optional<ConfigItem> findItem(NamespaceApi api, String namespace, String item) {
        return api.find(ApiCall.get("/namespaces/{namespace}/configs/{item}", namespace, item).query("secrets",
                "cipher"), ConfigItem.class);
    }

    private Optional<ChangeSet> findEarlier(NamespaceApi api, PromotionResult planned) throws IOException, Refused {
        List<ConfigChangeRequest> changes = planned.drafts().stream()
                .map(one -> new ConfigChangeRequest(one.item(),
                        one.after() == null ? ConfigChangeRequest.Action.DELETE : ConfigChangeRequest.Action.PUBLISH,
                        Objects.requireNonNullElse(one.baseVersion(), 0L), null, null, null, null))
                .toList();
        Set<String> sources = new HashSet<>(items);
        if (!properties.isEmpty()) {
            compare().properties().stream().flatMap(one -> Stream.ofNullable(one.from()))
                    .forEach(origin -> sources.add(origin.item()));
        }
        return ChangeSets
                .findSame(api, changes,
                        draft -> planned.drafts().stream()
                                .anyMatch(one -> one.item().equals(draft.name()) && isSame(api, one, draft, sources)))
                .map(id -> api.ask(api.get("/change-sets/{id}", id), ChangeSet.class));
    }

    /** A preview masks secrets, so a draft must also copy the same ones, from items that have not changed since. */
    private boolean isSame(NamespaceApi api, PromotionDraft planned, ChangeSetDraft draft, Set<String> sources) {
        String text = draft.content();
        ConfigFormat format = draft.format();
        if (text == null || format == null) {
            return planned.after() == null;
        }
        String current = findItem(api, api.namespace(), draft.name()).map(ConfigItem::content).orElse("");
        if (!CipherMask.maskAfter(current, text).equals(planned.after())) {
            return false;
        }
        Set<String> copied = TextEntries.of(format, text).newSecrets(TextEntries.of(format, current));
        Set<String> wanted = planned.properties().stream()
                .filter(one -> one.kept() == null && String.valueOf(one.after()).contains(TextDiff.MASK))
                .map(one -> withoutIndex(one.name())).collect(Collectors.toSet());
        return (copied.equals(wanted) || !WITH_PROPERTIES.contains(format))
                && (copied.isEmpty() || (("Promoted from " + from).equals(draft.comment())
                        && sources.stream().flatMap(item -> findItem(api, from, item).stream())
                                .allMatch(source -> source.publishedAt().isBefore(draft.savedAt()))));
    }

    private PromotionComparison compare() throws IOException, Refused {
        try (InputStream body = config.server.get(config.path() + "/config-promotions/comparison?from=" + encoded(from)
                + parameter("application", application) + parameter("fromProfiles", fromProfiles)
                + parameter("toProfiles", toProfiles))) {
            return Json.MAPPER.readValue(body, PromotionComparison.class);
        }
    }

    private PromotionResult promote(@Nullable Long seen, boolean isPreview)
            throws IOException, Refused {
        PromotionRequest request = new PromotionRequest(from, application, list(fromProfiles), list(toProfiles), seen,
                properties, items, title, null, isPreview, null, includeSecrets ? true : null, branch,
                folder == null ? null : true);
        try (InputStream body = config.server.call("POST", config.path() + "/config-promotions",
                Json.MAPPER.writeValueAsString(request))) {
            return Json.MAPPER.readValue(body, PromotionResult.class);
        }
    }

    private String describe(PromotionComparison comparison) {
        List<String> lines = new ArrayList<>();
        for (PromotableProperty one : comparison.properties()) {
            lines.add("property " + one.name() + (one.targetName() == null ? "" : " (now " + one.targetName() + ")")
                    + ": " + value(one.to() == null ? null : one.to().value()) + " -> "
                    + value(one.from() == null ? null : one.from().value())
                    + (one.obstacle() == null
                            ? " in " + String.join(", ", one.items())
                            : one.obstacle() == PromotionObstacle.SECRET && !Boolean.TRUE.equals(one.selectable())
                                    ? " (secret: you may not read the secrets of " + from + ")"
                                    : reason(one.obstacle())));
        }
        for (PromotableItem one : comparison.items()) {
            lines.add("item " + one.name() + ": "
                    + (one.fromVersion() == null
                            ? "only in the target; promoting deletes it"
                            : one.toVersion() == null ? "only in the source" : "differs")
                    + (one.problem() == null ? reason(one.obstacle()) : ". " + one.problem()));
        }
        if (!comparison.complete()) {
            lines.add("There is too much to compare: more may differ, and some listed items may be equal.");
        }
        lines.add(lines.isEmpty()
                ? "Nothing differs."
                : "Select with --property=NAME or --item=NAME, and add --revision=" + comparison.revision() + ".");
        return String.join("\n", lines);
    }

    private String describe(PromotionResult result, boolean existed) {
        List<String> lines = new ArrayList<>();
        for (PromotionDraft draft : result.drafts()) {
            lines.add(draft.item() + ": " + (draft.after() == null
                    ? "deleted"
                    : draft.baseVersion() == null ? "created" : "changes version " + draft.baseVersion()));
            for (PromotedProperty one : draft.properties()) {
                lines.add("  " + one.name() + ": " + (one.kept() == null
                        ? value(one.before()) + " -> " + value(one.after())
                                + (String.valueOf(one.before()).contains(TextDiff.MASK)
                                        ? " (" + (one.after() == null ? "removes" : "replaces")
                                                + " the target's secret)"
                                        : "")
                        : "stays " + value(one.before()) + reason(one.kept())));
            }
            if (!draft.complete()) {
                lines.add("  and more properties");
            }
            if (draft.after() != null && draft.properties().stream().allMatch(one -> one.kept() != null)) {
                lines.add("  no property changes; the new text is:");
                draft.after().lines().forEach(line -> lines.add("    " + line.replaceAll("[\\p{Cc}&&[^\\t]]", "?")));
            }
        }
        GitProposal git = result.git();
        if (git != null) {
            git.neededSecrets().forEach(one -> lines.add("The target still needs a secret. " + Table.cell(one)));
            lines.add((git.commit() == null ? "Wrote " : "The branch " + branch + " changes ")
                    + git.files().stream().map(GitFile::path).collect(Collectors.joining(", "))
                    + ". Nothing is published until a pull request brings that into " + git.base() + ".");
            return String.join("\n", lines);
        }
        ChangeSet set = result.changeSet();
        lines.add(set == null
                ? "Preview only. To promote exactly this, replace --preview with --revision=" + result.revision() + "."
                : (existed ? "Found" : "Created") + " change set " + set.id() + " in " + set.namespace() + ". "
                        + (set.status() == ChangeSet.Status.IN_REVIEW
                                ? "It is waiting for review."
                                : "It is not published yet."));
        return String.join("\n", lines);
    }

    private static String reason(@Nullable PromotionObstacle obstacle) {
        return obstacle == null ? "" : switch (obstacle) {
            case ENVIRONMENT_SPECIFIC -> " (environment-specific)";
            case SECRET -> " (secret or login: promoted only with --property)";
            case READ_ONLY -> " (you may not edit the target's item)";
            case UNSUPPORTED -> " (cannot be promoted this way)";
        };
    }

    private static String value(@Nullable String value) {
        return value == null ? "not set" : Json.MAPPER.writeValueAsString(value);
    }

    private static @Nullable List<String> list(@Nullable String names) {
        return names == null
                ? null
                : Stream.of(names.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty()).toList();
    }

    private static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + encoded(value);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
