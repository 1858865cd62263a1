package dev.roster.cli.config;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.ItemProperties;
import dev.roster.api.config.ItemProperty;
import dev.roster.api.config.PropertyEditRequest;
import dev.roster.api.config.PropertyEditsRequest;
import dev.roster.api.config.PublishedConfig;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.config.UndoNote;
import dev.roster.api.config.UndoReason;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.PublishOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.internal.ItemNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code config} that change the current version of an item. */
final class EditCommands {
    private EditCommands() {}

    @Command(name = "set", description = "Sets or removes properties of an item, and leaves its other lines as they are.", footer = "%nExample: bin/roster config set orders timeout=5s --wait")
    static final class SetProperties extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
        private String item = "";

        @Parameters(index = "1..*", paramLabel = "NAME=VALUE", arity = "0..*", description = "The properties. The value - is read from standard input.")
        private List<String> properties = new ArrayList<>();

        @Option(names = "--remove", paramLabel = "NAME", description = "A property to remove. Can be repeated.")
        private List<String> removed = new ArrayList<>();

        @Option(names = "--secret", description = "Store the values as secrets.")
        private boolean secret;

        @Option(names = "--document", paramLabel = "NUMBER", description = "Which document of an item with several, from 1. Default: the one whose value wins.")
        private @Nullable Integer document;

        @Option(names = "--create", description = "Create the item as YAML if it does not exist.")
        private boolean create;

        @Option(names = "--keep-extensions", description = "Create an item whose name has a file extension. No starter reads it by itself.")
        private boolean keepExtensions;

        @Mixin
        private final CheckOption check = new CheckOption();

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Override
        protected Result run(NamespaceApi api) throws IOException, InterruptedException, Refused {
            List<PropertyEditRequest> edits = edits(api.terminal());
            ConfigItem current = api.find(api.item(item), ConfigItem.class).orElse(null);
            if (current == null && !create) {
                throw new Refused("There is no item " + item + " in namespace " + api.namespace()
                        + ". To create it, add --create.");
            }
            Optional<String> meant = ItemNames.withoutExtension(item)
                    .filter(name -> current == null && !keepExtensions);
            if (meant.isPresent()) {
                throw new Refused(item + " would be a new item that no starter reads. Name the item " + meant.get()
                        + ", or add --keep-extensions if the extension is meant.");
            }
            ConfigFormat format = current == null ? ConfigFormat.YAML : current.format();
            ItemProperties result = api.ask(api.post("/configs/{item}/property-edits", item).readOnly()
                    .body(new PropertyEditsRequest(format, current == null ? "" : current.content(), edits)),
                    ItemProperties.class);
            if (current != null && document != null && document > 1 && document > api
                    .ask(api.get("/configs/{item}/properties", item).query("limit", 1), ItemProperties.class)
                    .conditions().size()) {
                throw new Refused("The item " + item + " has no document " + document + ". To add one, edit its text.");
            }
            Document next = Document.of(api, item, item, format, Objects.requireNonNull(result.content()), current);
            if (current != null) {
                edits.forEach(edit -> remark(api, edit, result));
            }
            Optional<Published.Version> present = next.present(api);
            if (present.isPresent()) {
                return waiting.report(api, Published.of(present.get()));
            }
            check.requireNoError(api, List.of(next));
            return waiting.report(api,
                    publishing.publish(api, List.of(publishing.change(item, next.version(), format, next.text()))));
        }

        private void remark(NamespaceApi api, PropertyEditRequest edit, ItemProperties result) {
            String name = String.valueOf(edit.name());
            ItemProperties all = api.ask(api.get("/configs/{item}/properties", item).query("q", name),
                    ItemProperties.class);
            if (edit.value() != null && all.matching() == all.properties().size()
                    && Stream.concat(all.properties().stream(), result.changes().stream())
                            .noneMatch(one -> one.name().equals(name))) {
                api.terminal().err().println(Diagnostic.of(item, Diagnostic.Severity.NOTE,
                        "The item spells " + name
                                + " otherwise, and keeps that. To correct it, add --remove with the old spelling."));
            }
            int edited = result.changes().stream().filter(one -> one.name().equals(name) && one.value() != null)
                    .mapToInt(ItemProperty::document).findFirst().orElse(-1);
            if (document == null && edited >= 0 && !result.conditions().get(edited).isEmpty()) {
                api.terminal().err().println(Diagnostic.of(item, Diagnostic.Severity.NOTE,
                        name + " applies only where " + result.conditions().get(edited) + " is active."));
            }
            all.properties().stream().filter(one -> one.name().equals(name) && edited >= 0 && one.document() > edited)
                    .forEach(one -> api.terminal().err()
                            .println(new Diagnostic(item, one.line(), 1, Diagnostic.Severity.WARNING,
                                    "A later document sets " + name + " too, and wins where it is active. --document="
                                            + (one.document() + 1) + " changes that one.")));
        }

        private List<PropertyEditRequest> edits(Terminal terminal) throws IOException, Refused {
            if ((properties.isEmpty() && removed.isEmpty())
                    || properties.stream().anyMatch(one -> one.indexOf('=') < 1)) {
                throw new Refused(ExitCode.USAGE,
                        "Give each property as NAME=VALUE, such as timeout=5s, or --remove=NAME.");
            }
            Integer number = document == null ? null : document - 1;
            List<PropertyEditRequest> edits = new ArrayList<>();
            for (String property : properties) {
                String[] parts = property.split("=", 2);
                if (secret && parts[0].matches("[^\\[]*:.*")) {
                    throw new Refused(ExitCode.USAGE, "A name has a colon, and would not be secret. Write NAME=VALUE.");
                }
                if (removed.contains(parts[0])) {
                    throw new Refused(ExitCode.USAGE, parts[0] + " is both set and removed. Choose one.");
                }
                String value = parts[1];
                if (value.equals("-")) {
                    value = DocumentOptions.inputValue(terminal);
                    if (value.isEmpty()) {
                        throw new Refused("Standard input is empty. For an empty value, write " + parts[0] + "=.");
                    }
                }
                edits.add(new PropertyEditRequest(PropertyEditRequest.Action.SET, number, parts[0],
                        (secret ? "{secret}" : "") + value));
            }
            removed.forEach(name -> edits
                    .add(new PropertyEditRequest(PropertyEditRequest.Action.DELETE, number, name, null)));
            return edits;
        }
    }

    @Command(name = "edit", description = "Opens an item in the editor that VISUAL or EDITOR names, and publishes the result.", footer = "%nExample: bin/roster config edit orders")
    static final class Edit extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
        private String item = "";

        @Mixin
        private final CheckOption check = new CheckOption();

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Override
        protected Result run(NamespaceApi api) throws IOException, InterruptedException, Refused {
            ConfigItem current = api.ask(api.item(item), ConfigItem.class);
            Path temporary = Path.of(api.terminal().variable("TMPDIR").filter(one -> Files.isDirectory(Path.of(one)))
                    .orElse(System.getProperty("java.io.tmpdir")));
            Path file = Files.createTempFile(temporary, "roster-" + item + "-",
                    DocumentOptions.extension(current.format()));
            Files.writeString(file, current.content());
            Published published;
            try {
                edit(api.terminal(), file);
                String text = DocumentOptions.decode(file.toString(), Files.readAllBytes(file), null);
                if (!text.equals(current.content())) {
                    if (text.isBlank()) {
                        throw new Refused("The text is empty, so nothing was published.");
                    }
                    check.requireNoError(api,
                            List.of(new Document(file.toString(), item, current.format(), text, current)));
                }
                published = publishing.replace(api, current, text);
            } catch (Refused | RosterException e) {
                BaseRecord.empty().writeWith(file, api.namespace(), item, BaseRecord.Base.of(current, null));
                if (e instanceof RosterRejectedException rejected && rejected.problem().status() == 412) {
                    Document late = new Document(file.toString(), item, current.format(), "",
                            api.find(api.item(item), ConfigItem.class).orElse(null));
                    throw new Refused(ExitCode.CONFLICT,
                            late.newer() + ", but you have edited version " + current.version()
                                    + ". Your text is kept in " + file + ". Merge what '"
                                    + api.here("config diff " + file)
                                    + "' shows, then run '"
                                    + api.here("config publish " + file + " --base-version=" + late.version()) + "'.",
                            rejected.problem());
                }
                api.terminal().err().println(
                        "roster: Your text is kept in " + file + ", for '" + api.here("config publish " + file) + "'.");
                throw e;
            }
            Files.delete(file);
            return waiting.report(api, published);
        }

        /** Like Git, lets a shell read the variable, which may have arguments. */
        private static void edit(Terminal terminal, Path file) throws IOException, InterruptedException, Refused {
            boolean windows = File.separatorChar == '\\';
            String editor = terminal.variable("VISUAL").or(() -> terminal.variable("EDITOR"))
                    .orElse(windows ? "notepad" : "vi");
            int code = new ProcessBuilder(windows
                    ? List.of("cmd", "/c", editor + " \"" + file + "\"")
                    : List.of("sh", "-c", editor + " \"$1\"", "sh", file.toString())).inheritIO().start().waitFor();
            if (code != 0) {
                throw new Refused("The editor '" + editor + "' ended with " + code + ", so nothing was published.");
            }
        }
    }

    @Command(name = "rollback", description = "Publishes an earlier version of an item again. Current secrets and disabled flags stay.", footer = "%nExample: bin/roster config rollback orders --to=3 --wait")
    static final class Rollback extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
        private String item = "";

        @Option(names = "--to", paramLabel = "VERSION", description = "Default: the one that was published before the current one.")
        private @Nullable Long to;

        @Option(names = "--force", description = "Restore the version even if that was done before, and the item has changed since.")
        private boolean force;

        @Option(names = "--restore-secrets", description = "Bring back the old values of secrets too.")
        private boolean restoreSecrets;

        @Option(names = "--enable-flags", description = "Enable the flags that were disabled since.")
        private boolean enableFlags;

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            List<ConfigVersion> versions = api
                    .list(api.get("/configs/{item}/versions", item), ConfigVersion.class, NamespaceApi.PAGE).stream()
                    .filter(one -> one.action() != ConfigVersion.Action.STAGED).toList();
            ConfigVersion current = versions.get(0);
            if (current.action() == ConfigVersion.Action.DELETED && to == null) {

                return waiting.report(api,
                        publishing.publish(api,
                                List.of(new ConfigChangeRequest(item, ConfigChangeRequest.Action.UNDELETE,
                                        current.version(), null, null, null, publishing.comment()))));
            }
            long target = to == null ? previous(api, versions) : to;
            Optional<Published.Version> present = present(api, current, target);
            if (present.isPresent()) {
                return waiting.report(api, Published.of(present.get()));
            }
            if (to != null && !force && !Long.valueOf(target).equals(current.restoredVersion())) {
                EarlierRuns.requireFirstRollback(item, versions, target);
            }
            Supplier<Published> directly = () -> rollBack(api, current, target);
            // A draft of a rollback has no options.
            return waiting.report(api,
                    restoreSecrets || enableFlags
                            ? directly.get()
                            : publishing.publish(api, directly,
                                    () -> List.of(new ConfigChangeRequest(item, ConfigChangeRequest.Action.ROLL_BACK,
                                            current.version(), null, null, target, publishing.comment()))));
        }

        private Published rollBack(NamespaceApi api, ConfigVersion current, long target) {
            PublishedConfig result = api.ask(api.post("/configs/{item}/rollback", item).replacing(current.version())
                    .body(new RollbackRequest(target, publishing.comment(), publishing.emergency(),
                            restoreSecrets ? true : null, enableFlags ? true : null, null)),
                    PublishedConfig.class);
            Optional.ofNullable(result.warning())
                    .ifPresent(text -> api.terminal().err().println("warning: " + text + "."));
            Objects.requireNonNullElse(result.kept(), List.<UndoNote>of())
                    .forEach(one -> api.terminal().err().println(Diagnostic.of(item, Diagnostic.Severity.NOTE,
                            one.reason() == UndoReason.SECRET
                                    ? one.name() + " keeps its current value; --restore-secrets takes it back."
                                    : "Flag " + one.name() + " stays disabled; --enable-flags enables it.")));
            return Published.of(Published.Version.find(api, item, result.version()));
        }

        /** Returns the version that restores the target already, as when a pipeline is run again. */
        private Optional<Published.Version> present(NamespaceApi api, ConfigVersion current, long target) {
            if (current.action() == ConfigVersion.Action.DELETED) {
                return Optional.empty();
            }
            Optional<ConfigItem> wanted = api.findVersion(item, target, "cipher");
            Optional<GrayRelease> running = api.runningRelease(item);
            if (running.isPresent()) {
                ConfigItem staged = api.version(item, running.get().version());
                return wanted.filter(one -> one.content().equals(staged.content()))
                        .map(one -> new Published.Version(item, staged.version(), Published.Status.STAGED));
            }
            boolean restored = (Long.valueOf(target).equals(current.restoredVersion()) && !restoreSecrets
                    && !enableFlags) || wanted
                            .filter(one -> one.format() == current.format()
                                    && one.contentHash().equals(current.contentHash()))
                            .isPresent();
            return restored
                    ? Optional.of(new Published.Version(item, current.version(), Published.Status.UNCHANGED))
                    : Optional.empty();
        }

        /** Refuses to guess if the last change has been taken back already: the version before it may be the bad one. */
        private long previous(NamespaceApi api, List<ConfigVersion> versions) throws Refused {
            ConfigVersion last = api.list(api.get("/configs/{item}/versions", item), ConfigVersion.class, 1).get(0);
            String choose = " Choose a version from '" + api.here("config history " + item) + "' with --to=….";
            if (last.action() == ConfigVersion.Action.STAGED) {
                throw new Refused("The last change, version " + last.version()
                        + ", has not reached all clients. If its gray release still runs, '"
                        + api.here("rollout abort " + item) + "' stops it." + choose);
            }
            if (last.action() == ConfigVersion.Action.ROLLED_BACK
                    || (versions.size() > 2 && versions.get(2).contentHash().equals(last.contentHash()))) {
                throw new Refused("Version " + last.version() + " already restores an earlier text." + choose);
            }
            return versions.stream().skip(1).filter(one -> one.action() != ConfigVersion.Action.DELETED).findFirst()
                    .orElseThrow(() -> new Refused(item + " has no earlier version.")).version();
        }
    }
}
