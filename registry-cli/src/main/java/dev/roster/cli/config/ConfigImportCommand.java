package dev.roster.cli.config;

import dev.roster.api.Problem;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetActionRequest;
import dev.roster.api.config.ConfigImportItem;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.ConfigImportRun;
import dev.roster.api.config.PublishRules;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.ChangeSets;
import dev.roster.client.RosterRejectedException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Imports configuration into a namespace of a running server, from an export of Roster or another product. */
@Command(name = "import", description = "Imports a 'config export', a folder, a file or another system's export atomically.", footer = "%nExample: bin/roster config import nacos_config_export.zip --namespace=shop --preview")
final class ConfigImportCommand implements Callable<String> {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_LINES = 1000;
    private static final String NEEDS_REVIEW = "The namespace requires review. To import, add --change-set=TITLE.";

    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Parameters(paramLabel = "FOLDER|FILE", description = "A folder or project, a zip, a document, or a Consul JSON export.")
    @SuppressWarnings("NullAway.Init")
    private Path source;

    @Option(names = "--preview", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Show the changes without making them.")
    private @Nullable Boolean preview;

    @Option(names = "--conflict", paramLabel = "fail|skip|new_version|overwrite", description = "How to handle existing items with different content. Default: fail.")
    private @Nullable String conflict;

    @Option(names = "--source", paramLabel = "roster|nacos|apollo|consul|files", description = "The source system, if it is not detected.")
    private @Nullable String origin;

    @Option(names = "--format", paramLabel = "yaml|properties|json|toml|xml|text", description = "The format of documents without a file extension.")
    private @Nullable String format;

    @Option(names = "--encoding", paramLabel = "NAME", description = "The encoding of non-UTF-8 files without a byte-order mark, such as windows-1252.")
    private @Nullable String encoding;

    @Option(names = "--skip-malformed", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Import the rest when documents are malformed.")
    private @Nullable Boolean skipMalformed;

    @Option(names = "--keep-extensions", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Keep file extensions in item names.")
    private @Nullable Boolean keepExtensions;

    @Option(names = "--keep-folder", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Keep a single top-level folder in item names.")
    private @Nullable Boolean keepFolder;

    @Option(names = "--environment", paramLabel = "NAME", description = "The environment to import from an Apollo export.")
    private @Nullable String environment;

    @Option(names = "--prefix", paramLabel = "KEY", description = "The prefix of Consul keys. Default: config.")
    private @Nullable String prefix;

    @Option(names = "--data-key", paramLabel = "KEY", description = "The last segment of Consul keys that hold documents. Default: data.")
    private @Nullable String dataKey;

    @Option(names = "--search-paths", paramLabel = "FOLDERS", description = "The search paths of a Spring Cloud Config server, such as {application}.")
    private @Nullable String searchPaths;

    @Option(names = "--label", paramLabel = "NAME", description = "Which label of a Spring Cloud Config server to take.")
    private @Nullable String label;

    @Option(names = "--comment", paramLabel = "TEXT", description = "The comment for the new versions.")
    private @Nullable String comment;

    @Option(names = "--change-set", paramLabel = "TITLE", description = "Request the review of a change set instead of publishing.")
    private @Nullable String changeSet;

    @Override
    public String call() throws IOException, Refused {
        ConfigImportReport report = send(
                Files.isDirectory(source) ? FolderArchive.pack(source) : FolderArchive.read(source));
        if (report.malformed() > 0 && !Boolean.TRUE.equals(skipMalformed)) {
            config.server.terminal().out().println(table(report));
            throw new Refused("The import would fail. Correct the malformed documents, or add --skip-malformed.");
        }
        Long drafted = report.changeSet();
        if (drafted != null) {
            config.server.terminal().out().println(table(report));
            throw requestReview(drafted);
        }
        if (report.preview() && changeSet == null && requiresReview()) {
            config.server.terminal().err().println("roster: " + NEEDS_REVIEW);
        }
        return table(report);
    }

    private static boolean has(Refused failure, String code) {
        return failure.problem().filter(problem -> code.equals(problem.code())).isPresent();
    }

    /** The value of an import's violation is its cause, and never a line of the document. */
    private static Refused withCauses(Problem problem) {
        return new Refused(ExitCode.FAILED, problem.violations().stream()
                .map(one -> "\n  " + Table.cell(one.field() + (one.line() == null ? "" : ":" + one.line()) + ": "
                        + (one.value() == null ? "" : one.value() + ", ") + "expected " + one.expected()))
                .collect(Collectors.joining("", problem.detail() + ".", "")), problem);
    }

    private boolean requiresReview() throws IOException, Refused {
        NamespaceApi api = config.open();
        try {
            return api.ask(api.get("/publish-rules"), PublishRules.class).reviewRequired();
        } catch (RosterRejectedException e) {
            // The preview stands without this hint.
            return false;
        }
    }

    private Refused requestReview(long id) throws IOException, Refused {
        NamespaceApi api = config.open();
        ChangeSets.act(api, id, api.ask(api.get("/change-sets/{id}", id), ChangeSet.class).number(),
                ChangeSetActionRequest.Action.REQUEST_REVIEW, null);
        return new Refused(ExitCode.IN_REVIEW,
                "Nothing is published yet. Change set " + id + " is waiting for review: " + api.link(id));
    }

    private ConfigImportReport send(byte[] archive) throws IOException, Refused {
        String id = "cli-" + UUID.randomUUID();
        StringBuilder path = new StringBuilder(config.path()).append("/config-imports?id=").append(id);
        told().forEach((name, value) -> {
            if (value != null) {
                path.append('&').append(name).append('=')
                        .append(URLEncoder.encode(value.toString(), StandardCharsets.UTF_8));
            }
        });
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        Thread upload = new Thread(() -> {
            try (InputStream body = config.server.send("POST", path.toString(), archive)) {
                answer.complete(body.readAllBytes());
            } catch (IOException | Refused | RuntimeException e) {
                // The waiting thread rethrows it.
                answer.completeExceptionally(e);
            }
        }, "config-import");
        upload.setDaemon(true);
        upload.start();
        return Json.MAPPER.readValue(await(answer, id), ConfigImportReport.class);
    }

    /** Returns the API parameters; null for those not given. */
    private Map<String, @Nullable Object> told() {
        Map<String, @Nullable Object> told = new LinkedHashMap<>();
        told.put("preview", preview);
        told.put("conflict", conflict);
        told.put("source", origin);
        told.put("format", format);
        told.put("encoding", encoding);
        told.put("skipMalformed", skipMalformed);
        told.put("keepExtensions", keepExtensions);
        told.put("keepFolder", keepFolder);
        if (Files.isDirectory(source)) {
            told.put("folder", FolderArchive.location(source));
        } else {
            told.put("folder", FolderArchive.location(FolderArchive.parent(source)));
            told.put("file", source.getFileName());
        }
        told.put("environment", environment);
        told.put("prefix", prefix);
        told.put("dataKey", dataKey);
        told.put("searchPaths", searchPaths);
        told.put("label", label);
        told.put("comment", comment);
        told.put("changeSet", changeSet);
        return told;
    }

    private byte[] await(CompletableFuture<byte[]> answer, String id) throws IOException, Refused {
        String told = "";
        while (true) {
            try {
                return answer.get(PROGRESS_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                String now = progress(id);
                if (!now.equals(told)) {
                    config.server.terminal().err().println(now);
                    told = now;
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Refused refused) {
                    if (has(refused, "invalid-document")) {
                        throw withCauses(refused.problem().orElseThrow());
                    }
                    throw has(refused, "review-required")
                            ? new Refused(ExitCode.FAILED, NEEDS_REVIEW, refused.problem().orElseThrow())
                            : refused;
                }
                throw e.getCause() instanceof IOException failed ? failed : new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    /** Behind a load balancer the request may reach another member, which does not know the import. */
    private String progress(String id) throws IOException {
        try (InputStream body = config.server.get("/api/v1/config-imports/" + id)) {
            ConfigImportRun run = Json.MAPPER.readValue(body.readAllBytes(), ConfigImportRun.class);
            return switch (run.phase()) {
                case READING -> "roster: reading and validating documents";
                case STORING -> "roster: part " + run.done() + " of " + run.total() + " is stored";
                case DONE, FAILED -> "roster: waiting for the response";
            };
        } catch (Refused e) {
            return "roster: uploading the archive";
        }
    }

    private static String table(ConfigImportReport report) {
        List<String> lines = new ArrayList<>();
        List<ConfigImportItem> told = report.items().stream()
                .filter(item -> item.outcome() != ConfigImportItem.Outcome.UNCHANGED).toList();
        told.stream().limit(MAX_LINES).map(ConfigImportCommand::line).forEach(lines::add);
        if (told.size() > MAX_LINES) {
            lines.add("… and " + (told.size() - MAX_LINES) + " more, listed in the API response");
        }
        if (report.recognizedBy() != null) {
            lines.add("%s, detected by: %s%s".formatted(report.source().name().toLowerCase(Locale.ROOT),
                    report.recognizedBy(), report.outerFolder() == null
                            ? ""
                            : "; the top-level folder " + report.outerFolder() + " is left out"));
        }
        lines.add(
                "%s from %s into %s: %d created, %d changed, %d unchanged, %d skipped, %d conflicting, %d malformed, %d ignored"
                        .formatted(report.preview() ? "preview" : report.changeSet() == null ? "imported" : "drafted",
                                report.source().name().toLowerCase(Locale.ROOT), report.namespace(),
                                report.created(), report.changed(), report.unchanged(), report.skipped(),
                                report.conflicting(), report.malformed(), report.ignored()));
        return String.join("\n", lines);
    }

    private static String line(ConfigImportItem item) {
        StringBuilder line = new StringBuilder("%-10s %-40s ".formatted(item.outcome().name().toLowerCase(Locale.ROOT),
                item.entry() + (item.line() == null ? "" : ":" + item.line())));
        if (item.problem() != null) {
            return line.append(item.problem()).append(", expected ").append(item.expected()).toString();
        }
        if (item.name() != null) {
            line.append(item.name()).append(": ");
        }
        if (item.format() != null) {
            line.append(item.format().name().toLowerCase(Locale.ROOT)).append(", ");
        }
        if (item.encoding() != null) {
            line.append(item.encoding()).append(", ");
        }
        return line.append(Objects.requireNonNullElse(item.takenFor(), "")).toString().stripTrailing();
    }
}
