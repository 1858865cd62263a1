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

    /** Refuses a document that is not based on the item's current version. */
    public void check(NamespaceApi api, Document document) throws Refused {
        check(api, document, new OlderCopy(api, document), true);
    }

    /** @param alone whether the command has no other file */
    void check(NamespaceApi api, Document document, OlderCopy copy, boolean alone) throws Refused {
        Long baseVersion = baseVersion(document.item());
        String option = "--base-version=" + (alone ? "" : document.item() + "@") + document.version();
        Optional<String> foreign = document.foreignOrigin(api);
        if (foreign.isPresent() && baseVersion == null && !force) {
            throw new Refused(ExitCode.CONFLICT, foreign.get() + ". Nothing was published. Give its --context or"
                    + " --namespace; or, to copy it to " + api.namespace() + ", use 'config promote' or add " + option
                    + ".");
        }
        Optional<OlderCopy.Finding> found = copy.finding();
        String lost = found.map(one -> " " + one.message()).orElse("");
        if (baseVersion != null ? baseVersion != document.version() : !copy.isUpToDate() && !force) {
            throw new Refused(ExitCode.CONFLICT, "In " + api.namespace() + " at " + api.address() + ", "
                    + document.newer() + ", but " + document.file() + " is based on "
                    + Optional.ofNullable(baseVersion).or(() -> document.base(api).map(BaseRecord.Base::version))
                            .map(number -> number == document.version() ? "another cluster's" : "version " + number)
                            .orElse("an unknown version")
                    + "." + lost + " Nothing was published. Merge the newer changes into the file; 'config diff' shows"
                    + " them. To replace the item with the file as it is, add " + option + ".");
        }
        if (baseVersion == null && !force && found.filter(OlderCopy.Finding::refused).isPresent()) {
            throw new Refused(ExitCode.CONFLICT, document.file() + ":" + lost
                    + " Nothing was published. Merge that into the file; 'config diff' shows it. If it is intended, add "
                    + option + " or --force.");
        }
        if (baseVersion == null && !copy.isUpToDate()) {
            api.terminal().err().println("roster: " + document.newer() + "; --force replaces that.");
        }
        found.ifPresent(one -> api.terminal().err().println(one.diagnostic(document.file())));
    }
}
