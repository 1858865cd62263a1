package dev.roster.cli.config;

import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.NamespaceApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Keeps a file from replacing a version that its author has not seen. */
public final class BaseOptions {
    @Option(names = "--base-version", paramLabel = "[ITEM@]NUMBER", description = "The version that the file replaces; with ITEM@, for one of several files. Default: the one that it was fetched or last published as.")
    private List<String> baseVersions = new ArrayList<>();

    @Option(names = "--force", description = "Replace whichever version is current.")
    private boolean force;

    public boolean isForced() {
        return force;
    }

    /** Returns the version that was given for an item, or else for all. */
    private @Nullable Long baseVersion(String item) throws Refused {
        Map<String, Long> given = new HashMap<>();
        for (String one : baseVersions) {
            if (!one.matches("(.+@)?\\d{1,18}")) {
                throw new Refused(ExitCode.USAGE,
                        "--base-version=" + one + " is neither a number such as 7, nor a version such as orders@7.");
            }
            int number = one.lastIndexOf('@') + 1;
            given.put(one.substring(0, number), Long.valueOf(one.substring(number)));
        }
        return given.getOrDefault(item + "@", given.get(""));
    }

    /**
     * Refuses a document that is not based on the item's current version.
     *
     * @param alone whether the command has no other file
     */
    public void check(NamespaceApi api, Document document, boolean alone) throws Refused {
        Long baseVersion = baseVersion(document.item());
        String option = "--base-version=" + (alone ? "" : document.item() + "@") + document.version();
        Optional<String> foreign = document.foreignOrigin(api);
        if (foreign.isPresent() && baseVersion == null && !force) {
            throw new Refused(ExitCode.CONFLICT, foreign.get() + ". Nothing was published. Give its --context or"
                    + " --namespace; or, to copy it to " + api.namespace() + ", use 'config promote' or add " + option
                    + ".");
        }
        Optional<BaseRecord.Base> base = document.base(api);
        if (baseVersion != null
                ? baseVersion == document.version()
                : base.map(one -> one.is(document.current())).orElse(document.current() == null)) {
            if (baseVersion == null) {
                checkContent(api, document, option);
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
                        + ". Nothing was published. Compare them with 'config diff', then add " + option + ".");
    }

    private void checkContent(NamespaceApi api, Document document, String option) throws Refused {
        OlderCopy older = document.olderCopy(api).orElse(null);
        if (older == null) {
            return;
        }
        if (older.refused() && !force) {
            throw new Refused(ExitCode.CONFLICT, document.file() + ": " + older.message()
                    + " Nothing was published. Compare them with 'config diff'. If that is intended, add " + option
                    + " or --force.");
        }
        api.terminal().err().println(older.diagnostic(document.file()));
    }
}
