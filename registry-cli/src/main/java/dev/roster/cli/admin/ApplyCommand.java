package dev.roster.cli.admin;

import dev.roster.api.Problem;
import dev.roster.api.manifest.ApplyRequest;
import dev.roster.api.manifest.ApplyResult;
import dev.roster.api.manifest.ManifestChange;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends manifests to a server, and prints the changes or the mistakes. */
@Command(name = "apply", description = "Makes namespaces, access, Git sources and service definitions match YAML files.", footer = "%nExample: bin/roster apply platform --preview")
public final class ApplyCommand implements Callable<String>, IExitCodeGenerator {

    private static final int DRIFT = 3;
    /** Long enough to stay below the rate limit for failed logins. */
    private static final Duration PAUSE = Duration.ofSeconds(7);

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Parameters(paramLabel = "FILE|FOLDER", description = "A file, a folder with its subfolders, or - for standard input.")
    @SuppressWarnings("NullAway.Init")
    private Path source;

    @Option(names = "--preview", description = "Show the changes without making them.")
    private boolean preview;

    @Option(names = "--check", description = "Like --preview, but exit with 3 if there are changes.")
    private boolean check;

    @Option(names = "--prune", description = "Delete the objects of this set that the files no longer declare.")
    private boolean prune;

    @Option(names = "--strict", description = "Like --prune, but also delete grants and applications added by hand to declared namespaces.")
    private boolean strict;

    @Option(names = "--adopt", description = "Add declared objects that already exist to this set.")
    private boolean adopt;

    @Option(names = "--set", paramLabel = "NAME", description = "The set that owns created objects; use one for each repository. Default: default.")
    private @Nullable String set;

    @Option(names = "--secrets", paramLabel = "FOLDER", description = "A folder with a file for each secret that the manifests name.")
    private @Nullable Path secrets;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "How long to retry while the server is starting, upgrading or unavailable.")
    private int wait;

    @Mixin
    private final DeletionOptions.Confirmations confirmations = new DeletionOptions.Confirmations();

    private final PrintStream err;
    private boolean drift;

    public ApplyCommand(PrintStream err) {
        this.err = err;
    }

    @Override
    public String call() throws IOException, Refused, InterruptedException {
        ManifestFolder folder = new ManifestFolder();
        ApplyResult result = send(new ApplyRequest(folder.manifests(source), set, prune, adopt,
                secrets == null ? null : folder.secrets(secrets), strict ? true : null));
        drift = check && !result.changes().isEmpty();
        return describe(result);
    }

    @Override
    public int getExitCode() {
        return drift ? DRIFT : 0;
    }

    private ApplyResult send(ApplyRequest request) throws IOException, Refused, InterruptedException {
        String body = Json.MAPPER.writeValueAsString(request);
        long start = System.nanoTime();
        while (true) {
            try (InputStream response = server.call("POST",
                    "/api/v1/manifests" + (preview || check ? "/preview" : confirmations.asQuery()),
                    body)) {
                return Json.MAPPER.readValue(response, ApplyResult.class);
            } catch (Refused e) {
                // A new cluster responds with 401 until it has its first admin.
                boolean permanent = e.problem().filter(problem -> Set.of(400, 403, 409, 413).contains(problem.status()))
                        .isPresent();
                if (permanent || System.nanoTime() - start >= Duration.ofSeconds(wait).toNanos()) {
                    throw explained(e);
                }
                err.println("roster: trying again in " + PAUSE.toSeconds() + " s: " + explained(e).getMessage());
                Thread.sleep(PAUSE.toMillis());
            }
        }
    }

    /** Rewrites the server's problem with a line for each mistake, in the form that editors and CI systems link. */
    static Refused explained(Refused refused) {
        Problem problem = refused.problem().orElse(null);
        if (problem == null || "confirmation-required".equals(problem.code())) {
            return refused;
        }
        if (problem.status() == 404) {
            return new Refused("The server does not support manifests. Check --url.");
        }
        return new Refused(problem.detail() + "." + problem.violations().stream()
                .filter(one -> !problem.detail().contains(one.expected()))
                .map(one -> Stream.of(one.field(), one.line(), one.column()).filter(Objects::nonNull)
                        .map(String::valueOf)
                        .collect(Collectors.joining(":", "\n", ": " + one.expected())))
                .collect(Collectors.joining()));
    }

    private String describe(ApplyResult result) {
        List<String> lines = new ArrayList<>();
        for (ManifestChange change : result.changes()) {
            lines.add(change.action().name().toLowerCase(Locale.ROOT) + " " + change.object());
            change.details().forEach(detail -> lines.add("    " + detail));
        }
        if (preview || check) {
            result.deletions().forEach(
                    one -> lines.add("needs --confirm=" + one.name() + ", because " + one.describeDependents()));
        }
        result.obsolete().forEach(object -> lines.add("keep " + object + " (no longer declared; --prune deletes it)"));
        result.undeclared().forEach(access -> lines.add("undeclared " + access));
        if (result.unowned() > 0) {
            lines.add("Declared objects that this set did not create: " + result.unowned()
                    + ". They can be pruned only after --adopt.");
        }
        int changes = result.changes().size();
        String count = changes + (changes == 1 ? " change, " : " changes, ") + result.unchanged() + " unchanged.";
        lines.add(changes == 0
                ? "No changes, " + result.unchanged() + " unchanged."
                : preview || check ? "Preview: " + count + " Nothing was applied." : "Applied " + count);
        return String.join("\n", lines);
    }
}
