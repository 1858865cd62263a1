package dev.roster.cli.config;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.NamespaceApi;
import java.util.List;
import picocli.CommandLine.Option;

/** Runs the server's check before a publication, which the server would accept even if its clients will not. */
public final class CheckOption {
    @Option(names = "--no-check", description = "Publish even what running clients are expected to reject.")
    private boolean skip;

    public boolean isSkipped() {
        return skip;
    }

    /** Prints the remarks on documents, and refuses them if there is an error. */
    public void requireNoError(NamespaceApi api, List<Document> documents) throws Refused {
        List<Diagnostic> all = skip
                ? List.of()
                : Diagnostic.check(api, documents, false, false);
        all.forEach(api.terminal().err()::println);
        if (all.stream().anyMatch(one -> one.severity() == Diagnostic.Severity.ERROR)) {
            throw new Refused("Nothing was published, because the check found errors.");
        }
    }
}
