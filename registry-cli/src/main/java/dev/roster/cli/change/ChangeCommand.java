package dev.roster.cli.change;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetActionRequest;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ChangeSetSummary;
import dev.roster.api.config.ChangeSetVerdict;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.HistoryEntry;
import dev.roster.api.config.PublishedDraft;
import dev.roster.api.security.Identity;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.publish.ChangeSets;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.TextDiff;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions on change sets. */
@Command(name = "change", description = "Lists, reviews, publishes and reverts change sets.", footer = "%nExample: bin/roster change list")
public final class ChangeCommand extends NamespaceOptions implements CommandGroup {
    @Override
    public List<Class<?>> actions() {
        return List.of(ListChanges.class, Show.class, Approve.class, Publish.class, Abandon.class, RevertCommand.class);
    }

    private static ChangeSet read(NamespaceApi api, long id) {
        return api.ask(api.get("/change-sets/{id}", id), ChangeSet.class);
    }

    private static void warnIfOutdated(NamespaceApi api, ChangeSet set) {
        if (set.status() == ChangeSet.Status.PUBLISHED || set.status() == ChangeSet.Status.ABANDONED) {
            return;
        }
        for (ChangeSetDraft draft : set.drafts()) {
            api.find(api.item(draft.name()), ConfigItem.class).filter(item -> item.version() != draft.baseVersion())
                    .ifPresent(item -> api.terminal().err().println("roster: warning: The draft of " + item.name()
                            + " is based on version " + draft.baseVersion() + ", but the item is at version "
                            + item.version()
                            + ". Update it in the console, or abandon it and make the change again."));
        }
    }

    private static String status(ChangeSet set) {
        return "Change set " + set.id() + " in " + set.namespace() + " is "
                + Table.cell(set.status()).replace('_', ' ') + ".";
    }

    private static String held(ChangeSetVerdict verdict) {
        String cause = verdict.held();
        return cause == null
                ? ""
                : " (does not count: the reviewer is "
                        + (cause.equals("same_person") ? "the same person as an author or another approver" : cause)
                        + ")";
    }

    private static void warnOfHeldApprovals(NamespaceApi api, ChangeSet set) {
        set.verdicts().stream().filter(one -> one.held() != null).forEach(
                one -> api.terminal().err()
                        .println("roster: warning: Approved by " + one.reviewer() + held(one) + "."));
    }

    @Command(name = "list", description = "Lists change sets, the newest first.", footer = "%nExample: bin/roster change list --pending")
    static final class ListChanges extends ApiCommand {
        @Option(names = "--pending", description = "Only those that are neither published nor abandoned.")
        private boolean pending;

        @Option(names = "--limit", paramLabel = "NUMBER", description = "How many. Default: 100.")
        private int limit = 100;

        @Override
        protected Result run(NamespaceApi api) {
            List<ChangeSetSummary> all = api.list(api.get("/change-sets").query("pending", pending ? "true" : null),
                    ChangeSetSummary.class, limit);
            Table table = new Table("ID", "STATUS", "AUTHOR", "UPDATED", "ITEMS", "TITLE");
            all.forEach(
                    one -> table.add(one.id(), one.status(), one.author(), one.updatedAt(),
                            one.drafts() == 0 ? null : String.valueOf(one.drafts()), one.title()));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "show", description = "Shows a change set with its reviews and differences.", footer = "%nExample: bin/roster change show 12")
    static final class Show extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the change set.")
        private long id;

        record Shown(ChangeSet changeSet, String link, List<String> diff) {}

        @Override
        protected Result run(NamespaceApi api) {
            ChangeSet set = read(api, id);
            warnIfOutdated(api, set);
            List<String> head = new ArrayList<>(
                    List.of(status(set) + " " + api.link(id), "Title: " + set.title(), "Author: " + set.author()));
            Optional.ofNullable(set.description()).ifPresent(text -> head.add("Description: " + text));
            Optional.ofNullable(set.publishAt()).ifPresent(time -> head.add("Scheduled for: " + time));
            Optional.ofNullable(set.failure()).ifPresent(
                    text -> head.add((set.publishAt() == null ? "Failure: " : "Will not be published then: ") + text));
            if (Boolean.TRUE.equals(set.gray())) {
                head.add("Gray release: for some clients first, with 'rollout start ITEM --change=" + id + "'");
            }
            Optional.ofNullable(set.inEffect()).filter(items -> !items.isEmpty())
                    .ifPresent(items -> head.add("Already in effect: " + String.join(", ", items)));
            set.verdicts().forEach(one -> head.add((one.approved() ? "Approved by " : "Rejected by ") + one.reviewer()
                    + held(one) + (one.comment() == null ? "" : ": " + one.comment())));
            Objects.requireNonNullElse(set.history(), List.<HistoryEntry>of())
                    .forEach(one -> head.add(Table.cell(one.at()) + " " + one.kind() + " by " + one.by()
                            + (one.comment() == null ? "" : ": " + one.comment())));
            if (set.status() == ChangeSet.Status.IN_REVIEW) {
                head.add("To approve exactly this: " + api.here("change approve " + id + " --number=" + set.number()));
            }
            List<String> diff = new ArrayList<>();
            set.published().forEach(one -> diff.addAll(published(api, one)));
            if (set.status() != ChangeSet.Status.ABANDONED && set.status() != ChangeSet.Status.PUBLISHED) {
                set.drafts().forEach(one -> diff.addAll(drafted(api, one)));
            }
            return Result.ofDiff(new Shown(set, api.link(id), diff),
                    head.stream().map(Table::cell).collect(Collectors.joining("\n")), diff);
        }

        private List<String> drafted(NamespaceApi api, ChangeSetDraft draft) {
            String item = draft.name();
            String after = switch (draft.action()) {
                case PUBLISH -> ChangeSets.draft(api, id, item).content();
                case ROLL_BACK -> text(api, item, Objects.requireNonNull(draft.toVersion()));
                case UNDELETE -> text(api, item, before(api, item, draft.baseVersion()));
                case DELETE -> null;
            };
            return TextDiff.unified(name(item, draft.baseVersion()), text(api, item, draft.baseVersion()),
                    item + " (" + Table.cell(draft.action()) + ")", after);
        }

        private static List<String> published(NamespaceApi api, PublishedDraft made) {
            String item = made.name();
            if (before(api, item, made.version() + 1) != made.version() && text(api, item, made.version()) == null) {
                return List.of(name(item, made.version()) + ": the history no longer has this version.");
            }
            long base = before(api, item, made.version());
            return base == 0 && made.version() > 1
                    ? List.of(name(item, made.version()) + ": the history no longer has the version before it.")
                    : TextDiff.unified(name(item, base), text(api, item, base), name(item, made.version()),
                            text(api, item, made.version()));
        }

        private static long before(NamespaceApi api, String item, long version) {
            try {
                return api.list(api.get("/configs/{item}/versions", item), ConfigVersion.class, Integer.MAX_VALUE)
                        .stream()
                        .filter(one -> one.version() < version && one.action() != ConfigVersion.Action.STAGED)
                        .mapToLong(ConfigVersion::version).max().orElse(0);
            } catch (RosterRejectedException e) {
                if (e.is("config-not-found")) {
                    // It was deleted, and has been removed for good.
                    return 0;
                }
                throw e;
            }
        }

        private static String name(String item, long version) {
            return item + (version == 0 ? " (new)" : " (version " + version + ")");
        }

        private static @Nullable String text(NamespaceApi api, String item, long version) {
            return version == 0
                    ? null
                    : api.find(api.get("/configs/{item}/versions/{version}", item, version).query("secrets", "cipher"),
                            ConfigItem.class).map(ConfigItem::content).orElse(null);
        }
    }

    @Command(name = "approve", description = "Approves a change set. That publishes nothing.", footer = "%nExample: bin/roster change approve 12 --number=3")
    static final class Approve extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the change set.")
        private long id;

        @Option(names = "--number", paramLabel = "NUMBER", description = "Fail if it has changed since 'change show' printed this number.")
        private @Nullable Long number;

        @Option(names = {"-m", "--comment"}, paramLabel = "TEXT", description = "A remark for its author.")
        private @Nullable String comment;

        @Override
        protected Result run(NamespaceApi api) {
            ChangeSet seen = read(api, id);
            warnIfOutdated(api, seen);
            try {
                ChangeSet set = ChangeSets.act(api, id, number == null ? seen.number() : number,
                        ChangeSetActionRequest.Action.APPROVE, comment);
                warnOfHeldApprovals(api, set);
                return Result.of(set, "Your approval is recorded. " + status(set));
            } catch (RosterRejectedException e) {
                if ((e.problem().status() != 409 && e.problem().status() != 412) || !isApprovedByCaller(api, seen)) {
                    throw e;
                }
                warnOfHeldApprovals(api, seen);
                return Result.of(seen, "You have approved it already. " + status(seen));
            }
        }

        private static boolean isApprovedByCaller(NamespaceApi api, ChangeSet set) {
            String caller = api.ask(ApiCall.get("/identity"), Identity.class).name();
            return set.status() != ChangeSet.Status.ABANDONED && set.status() != ChangeSet.Status.REJECTED
                    && set.verdicts().stream().anyMatch(one -> one.approved() && one.reviewer().equals(caller));
        }
    }

    @Command(name = "publish", description = "Publishes a change set, unless it is published already.", footer = "%nExample: bin/roster change publish 12 --wait")
    static final class Publish extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the change set.")
        private long id;

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Mixin
        private final DeletionOptions.Confirmations confirmations = new DeletionOptions.Confirmations();

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException {
            ChangeSet set = read(api, id);
            warnIfOutdated(api, set);
            warnOfHeldApprovals(api, set);
            if (set.status() == ChangeSet.Status.IN_REVIEW) {
                return waiting.report(api, new Published(List.of(), id));
            }
            if (set.status() == ChangeSet.Status.PUBLISHED) {
                api.terminal().err().println("roster: Change set " + id + " was published earlier.");
                return waiting.reportEarlier(api, versions(api, set));
            }
            return waiting.report(api,
                    versions(api, api.ask(confirmations.addTo(
                            ChangeSets.action(api, id, set.number(), ChangeSetActionRequest.Action.PUBLISH, null)),
                            ChangeSet.class)));
        }

        private static Published versions(NamespaceApi api, ChangeSet set) {
            return new Published(
                    set.published().stream().map(one -> Published.Version.find(api, one.name(), one.version()))
                            .toList(),
                    null);
        }
    }

    @Command(name = "abandon", description = "Discards a change set that is not published.", footer = "%nExample: bin/roster change abandon 12")
    static final class Abandon extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of the change set.")
        private long id;

        @Override
        protected Result run(NamespaceApi api) {
            ChangeSet set = ChangeSets.act(api, id, read(api, id).number(), ChangeSetActionRequest.Action.ABANDON,
                    null);
            return Result.of(set, status(set));
        }
    }
}
