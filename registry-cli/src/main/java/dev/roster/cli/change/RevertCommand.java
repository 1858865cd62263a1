package dev.roster.cli.change;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.PreviewedChange;
import dev.roster.api.config.PublishedDraft;
import dev.roster.api.config.UndoNote;
import dev.roster.api.config.UndoReason;
import dev.roster.api.config.UndoRequest;
import dev.roster.api.config.UndoResolution;
import dev.roster.api.config.UndoResult;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.config.Diagnostic;
import dev.roster.cli.config.EarlierRuns;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.PublishOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.TextDiff;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.client.ApiCall;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Undoes a change set, or one version of an item. */
@Command(name = "revert", description = "Undoes a change. Later edits, secrets and disabled flags stay.", footer = "%nExample: bin/roster change revert 12 --preview")
final class RevertCommand extends ApiCommand {
    private static final Pattern CHANGE = Pattern.compile("(?:(.+)@)?(\\d{1,18})");

    @Parameters(index = "0", paramLabel = "ID|ITEM@VERSION", description = "A change set, or a version as 'activity' names it.")
    private String change = "";

    @Option(names = "--preview", description = "Show the differences, and change nothing.")
    private boolean preview;

    @Option(names = "--conflicts", paramLabel = "keep|overwrite", description = "What to do with properties that were changed again. Default: fail.")
    private @Nullable UndoResolution conflicts;

    @Option(names = "--restore-secrets", description = "Bring back the old values of secrets too.")
    private boolean restoreSecrets;

    @Option(names = "--enable-flags", description = "Enable the flags that the change has disabled.")
    private boolean enableFlags;

    @Option(names = "--force", description = "Undo the change even if that was done before, and a later edit has brought it back.")
    private boolean force;

    @Mixin
    private final PublishOptions publishing = new PublishOptions();

    @Mixin
    private final WaitOptions waiting = new WaitOptions();

    @Mixin
    private final DeletionOptions.Confirmations confirmations = new DeletionOptions.Confirmations();

    @Override
    protected Result run(NamespaceApi api) throws InterruptedException, Refused {
        UndoResult planned = undo(api, null);
        PrintStream err = api.terminal().err();
        planned.conflicts().forEach(one -> err.println("conflict: " + describe(one)));
        planned.kept().forEach(one -> err.println("kept: " + describe(one)));
        planned.changes().forEach(one -> Optional.ofNullable(one.warning())
                .ifPresent(text -> err.println("warning: " + one.name() + ": " + text + ".")));
        planned.rejections().forEach(one -> err.println("warning: " + Diagnostic.describe(one)));
        if (preview) {
            return Result
                    .ofDiff(planned, "Preview only: " + planned.changes().size() + " item(s) would change.",
                            planned.changes().stream()
                                    .flatMap(one -> TextDiff
                                            .unified(one.name(), one.before(),
                                                    one.name() + (one.deleted() ? " (deleted)" : ""), one.after())
                                            .stream())
                                    .toList());
        }
        for (UndoNote one : planned.conflicts()) {
            if (one.reason() == UndoReason.GRAY_RELEASE && (conflicts == null || planned.changes().isEmpty())) {
                throw new Refused(ExitCode.CONFLICT, "Nothing was undone, because a gray release of " + one.item()
                        + " is running. To stop it, run '" + api.here("rollout abort " + one.item()) + "'.");
            }
        }
        if (!force) {
            requireFirstUndo(api, planned);
        }
        if (!planned.conflicts().isEmpty() && conflicts == null) {
            throw new Refused(ExitCode.CONFLICT,
                    "Nothing was undone. Choose --conflicts=keep or --conflicts=overwrite."
                            + (planned.conflicts().stream().anyMatch(one -> one.reason() == UndoReason.SECRET)
                                    ? " To bring back a login with its old secret, add --restore-secrets instead."
                                    : ""));
        }
        if (planned.changes().isEmpty()) {
            return waiting.report(api, undoneEarlier(api, planned));
        }
        UndoResult done = undo(api, planned.revision());
        List<Published.Version> versions = done.changes().stream()
                .flatMap(one -> Optional.ofNullable(one.version()).stream()
                        .map(version -> Published.Version.find(api, one.name(), version)))
                .toList();
        return waiting.report(api,
                done.review() ? new Published(List.of(), done.changeSet()) : new Published(versions, null));
    }

    private void requireFirstUndo(NamespaceApi api, UndoResult planned) throws Refused {
        Map<String, Long> last = changed(api).stream()
                .collect(Collectors.toMap(PublishedDraft::name, PublishedDraft::version, Math::max));
        for (PreviewedChange one : planned.changes()) {
            EarlierRuns.requireFirstUndo(api, one, last.getOrDefault(one.name(), Long.MAX_VALUE));
        }
    }

    /** Returns the versions that the change has published. */
    private List<PublishedDraft> changed(NamespaceApi api) throws Refused {
        Matcher named = named();
        long number = Long.parseLong(named.group(2));
        String item = named.group(1);
        return item == null
                ? api.ask(api.get("/change-sets/{id}", number), ChangeSet.class).published()
                : List.of(new PublishedDraft(item, number, null));
    }

    /** Returns the current versions if nothing of the change is left, or this command has undone all that it can. */
    private Published undoneEarlier(NamespaceApi api, UndoResult planned) throws Refused {
        Matcher named = named();
        long number = Long.parseLong(named.group(2));
        String item = named.group(1);
        // The server's comment for an undo that has none.
        String comment = Objects.requireNonNullElse(publishing.comment(),
                item == null ? "Revert change set " + number : EarlierRuns.undoComment(item, number));
        boolean undone = planned.kept().isEmpty() && planned.conflicts().isEmpty();
        Map<String, Published.Version> versions = new LinkedHashMap<>();
        for (PublishedDraft one : changed(api)) {
            List<ConfigVersion> history = api
                    .list(api.get("/configs/{item}/versions", one.name()), ConfigVersion.class, NamespaceApi.PAGE)
                    .stream().filter(version -> version.action() != ConfigVersion.Action.STAGED).toList();
            undone |= history.stream()
                    .anyMatch(later -> later.version() > one.version() && comment.equals(later.comment()));
            history.stream().findFirst()
                    .ifPresent(last -> versions.put(one.name(), new Published.Version(one.name(), last.version(),
                            last.action() == ConfigVersion.Action.DELETED
                                    ? Published.Status.DELETED
                                    : Published.Status.UNCHANGED)));
        }
        if (!undone) {
            throw new Refused(planned.kept().isEmpty()
                    ? "There is nothing to undo."
                    : "Only secrets or disabled flags are left to undo, and an undo keeps those."
                            + " To undo them too, add --restore-secrets or --enable-flags.");
        }
        api.terminal().err().println("roster: Nothing is left to undo.");
        return new Published(List.copyOf(versions.values()), null);
    }

    private Matcher named() throws Refused {
        Matcher named = CHANGE.matcher(change);
        if (!named.matches()) {
            throw new Refused(ExitCode.USAGE,
                    "'" + change + "' is neither a change set such as 12, nor a version such as orders@7.");
        }
        return named;
    }

    /** @param revision that of the preview; null for the preview itself */
    private UndoResult undo(NamespaceApi api, @Nullable Long revision) throws Refused {
        Matcher named = named();
        Long number = Long.valueOf(named.group(2));
        String item = named.group(1);
        ApiCall call = api.post("/config-undos");
        return api.ask((revision == null ? call.readOnly() : confirmations.addTo(call))
                .body(new UndoRequest(item == null ? number : null, null, null, revision == null, revision, conflicts,
                        restoreSecrets, enableFlags, publishing.comment(), publishing.emergency(),
                        item == null ? null : Map.of(item, List.of(number)))),
                UndoResult.class);
    }

    private static String describe(UndoNote note) {
        return note.item() + (note.name() == null ? "" : " " + Table.cell(note.name())) + ": "
                + Table.cell(note.reason()).replace('_', ' ');
    }
}
