package dev.roster.cli.connection;

import dev.roster.api.deletion.Deletion;
import dev.roster.cli.command.Result;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that deletes something. */
public final class DeletionOptions {
    @Option(names = "--preview", description = "Only list what would go, and what depends on it.")
    private boolean preview;

    @Mixin
    private final Confirmations confirmations = new Confirmations();

    /** The option alone, for a command that deletes among other things. */
    public static final class Confirmations {
        @Option(names = "--confirm", paramLabel = "NAME", description = "Delete NAME although it is in use. Can be repeated.")
        private List<String> names = List.of();

        /** Returns them as the query of an address; empty if there are none. */
        public String asQuery() {
            return names.isEmpty()
                    ? ""
                    : names.stream().map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8))
                            .collect(Collectors.joining("&confirm=", "?confirm=", ""));
        }

        /** Returns a request with the confirmations. */
        public ApiCall addTo(ApiCall call) {
            ApiCall confirmed = call;
            for (String name : names) {
                confirmed = confirmed.query("confirm", name);
            }
            return confirmed;
        }
    }

    /** Previews the deletion that a request stands for, or passes the request with its confirmations to an action. */
    public Result run(ApiOperations api, ApiCall call, Function<ApiCall, Result> action) {
        return preview ? preview(api, call) : action.apply(confirmed(call));
    }

    public boolean isPreview() {
        return preview;
    }

    /** Returns a request with the confirmations. */
    public ApiCall confirmed(ApiCall call) {
        return confirmations.addTo(call);
    }

    /** Previews the deletion that a request stands for. */
    public static Result preview(ApiOperations api, ApiCall call) {
        Deletion deletion = api.ask(call.query("preview", true).readOnly(), Deletion.class);
        return Result.of(deletion, describe(deletion) + "\nNothing was changed.");
    }

    /** Returns the lines of a preview. */
    public static String describe(Deletion deletion) {
        return Stream.of(deletion.removes().stream().map(what -> "Deletes " + what),
                deletion.instances().stream().map(instance -> "Used by instance " + instance),
                deletion.tokens().stream().map(token -> "Used by token " + token.describe()),
                Stream.ofNullable(deletion.restorableUntil())
                        .map(until -> "Can be brought back until " + until.truncatedTo(ChronoUnit.SECONDS) + "."),
                Stream.of(deletion.needsConfirmation()
                        ? "Needs --confirm=" + deletion.name()
                                + (deletion.reason() == null ? "" : ", because " + deletion.reason())
                        : "Nothing is known to depend on it."))
                .flatMap(lines -> lines).collect(Collectors.joining("\n"));
    }
}
