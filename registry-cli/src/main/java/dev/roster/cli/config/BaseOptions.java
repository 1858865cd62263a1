package dev.roster.cli.config;

import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.NamespaceApi;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Keeps a file from replacing a version that its author has not seen. */
public final class BaseOptions {
    @Option(names = "--base-version", paramLabel = "NUMBER", description = "The version that the file replaces. Default: the one that it was fetched or last published as.")
    private @Nullable Long baseVersion;

    @Option(names = "--force", description = "Replace whichever version is current.")
    private boolean force;

    /** Refuses a document that is not based on the item's current version. */
    public void check(NamespaceApi api, Document document) throws Refused {
        Optional<String> foreign = document.foreignOrigin(api);
        if (foreign.isPresent() && baseVersion == null && !force) {
            throw new Refused(ExitCode.CONFLICT, foreign.get() + ". Nothing was published. Give its --context or"
                    + " --namespace; or, to copy it to " + api.namespace() + ", --base-version=" + document.version()
                    + ".");
        }
        Optional<BaseRecord.Base> base = document.base(api);
        if (baseVersion != null
                ? baseVersion == document.version()
                : base.map(one -> one.is(document.current())).orElse(document.current() == null)) {
            if (baseVersion == null) {
                checkContent(api, document);
            }
            return;
        }
        if (force && baseVersion == null) {
            api.terminal().err().println("roster: " + document.newer() + "; --force replaces that.");
            return;
        }
        throw new Refused(ExitCode.CONFLICT,
                "In " + api.namespace() + " at " + api.address() + ", " + document.newer() + ", but " + document.file()
                        + " is based on "
                        + Optional.ofNullable(baseVersion).or(() -> base.map(BaseRecord.Base::version))
                                .map(number -> number == document.version() ? "another cluster's" : "version " + number)
                                .orElse("an unknown version")
                        + ". Nothing was published. Compare them with 'config diff', then add --base-version="
                        + document.version() + ".");
    }

    private void checkContent(NamespaceApi api, Document document) throws Refused {
        OlderCopy older = document.olderCopy(api).orElse(null);
        if (older == null) {
            return;
        }
        if (older.refused() && !force) {
            throw new Refused(ExitCode.CONFLICT, document.file() + ": " + older.message()
                    + " Nothing was published. Compare them with 'config diff'. If that is intended, add --base-version="
                    + document.version() + " or --force.");
        }
        api.terminal().err().println(Diagnostic.of(document.file(), Diagnostic.Severity.WARNING, older.message()));
    }
}
