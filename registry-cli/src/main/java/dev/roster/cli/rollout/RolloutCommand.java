package dev.roster.cli.rollout;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.rollout.Rollout;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.api.rollout.RolloutList;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions on gray releases of items, and on canaries of services. */
@Command(name = "rollout", description = "Starts, follows, promotes and aborts gray releases and canaries.", footer = "%nExample: bin/roster rollout status")
public final class RolloutCommand extends NamespaceOptions implements CommandGroup {
    private static final String CANARY = "canary";

    @Override
    public List<Class<?>> actions() {
        return List.of(StartCommand.class, Status.class, Promote.class, Abort.class);
    }

    /** Returns rollouts: the active ones first, then those that ended last. */
    private static List<Rollout> list(NamespaceApi api, @Nullable String name, @Nullable String kind) {
        return api.ask(api.get("/rollouts").query("limit", NamespaceApi.PAGE), RolloutList.class).items().stream()
                .filter(one -> (name == null || one.name().equals(name)) && (kind == null || one.kind().equals(kind)))
                .toList();
    }

    private static boolean isActive(Rollout rollout) {
        return rollout.status().equals("running") || rollout.status().equals("paused");
    }

    private static Rollout latest(NamespaceApi api, String name, @Nullable String kind) throws Refused {
        List<Rollout> found = list(api, name, kind);
        if (found.stream().filter(RolloutCommand::isActive).count() > 1) {
            throw new Refused(name + " has a gray release and a canary. Choose --kind=gray_release or --kind=canary.");
        }
        return found.stream().findFirst()
                .orElseThrow(() -> new Refused("There is no recent " + Objects.requireNonNullElse(kind, "rollout")
                        + " of " + name + " in namespace " + api.namespace() + "."));
    }

    private static Result table(List<Rollout> all) {
        Table table = new Table("NAME", "KIND", "VERSION", "STATUS", "STEP", "SHARE", "VERDICT");
        all.forEach(
                one -> table.add(one.name(), one.kind(), one.version(), one.status(), one.step() + "/" + one.steps(),
                        one.actualPercent() == null ? null : Math.round(one.actualPercent()) + "%",
                        one.analysis() == null ? null : one.analysis().verdict() + ": " + one.analysis().message()));
        return Result.of(all, table.toString());
    }

    private static Result await(NamespaceApi api, WaitOptions waiting, Rollout rollout) throws InterruptedException {
        return rollout.kind().equals(CANARY)
                ? awaitCanary(api, waiting, rollout.name(), rollout.version())
                : waiting.reportEarlier(api, Published.of(new Published.Version(rollout.name(),
                        Long.parseLong(rollout.version()), Published.Status.STAGED)));
    }

    private static Result current(NamespaceApi api, Rollout rollout) {
        return table(list(api, rollout.name(), rollout.kind()).stream()
                .filter(one -> one.version().equals(rollout.version())).toList());
    }

    /** Waits for the end of a canary, which starts a moment after its plan is published. */
    static Result awaitCanary(NamespaceApi api, WaitOptions waiting, String service, String version)
            throws InterruptedException {
        return waiting.until(api, () -> {
            Rollout now = list(api, service, CANARY).stream().filter(one -> one.version().equals(version)).findFirst()
                    .orElse(null);
            if (now == null) {
                return Result.of(List.of(), service + " has no canary of " + version + " at the moment.")
                        .with(ExitCode.UNCONFIRMED);
            }
            return isActive(now)
                    ? Result.of(List.of(now),
                            "The canary of " + service + " is " + now.status() + ", at step " + now.step() + " of "
                                    + now.steps() + ".")
                            .with(ExitCode.UNCONFIRMED)
                    : table(List.of(now)).with(now.status().equals("promoted") ? ExitCode.DONE : ExitCode.NOT_APPLIED);
        }, List.of());
    }

    @Command(name = "status", description = "Lists rollouts with their verdicts. With --wait, succeeds only when the latest one of NAME is promoted.", footer = "%nExample: bin/roster rollout status orders --wait --timeout=30m")
    static final class Status extends ApiCommand {
        @Parameters(index = "0", paramLabel = "NAME", arity = "0..1", description = "An item or service.")
        private @Nullable String name;

        @Option(names = "--kind", paramLabel = "gray_release|canary", description = "Which of them, if NAME has both.")
        private @Nullable String kind;

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            if (!waiting.isWanted()) {
                return table(list(api, name, kind));
            }
            if (name == null) {
                throw new Refused(ExitCode.USAGE, "--wait needs the name of an item or service.");
            }
            return await(api, waiting, latest(api, name, kind));
        }
    }

    abstract static class End extends ApiCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "An item or service.")
        private String name = "";

        @Option(names = "--kind", paramLabel = "gray_release|canary", description = "Which of them, if NAME has both.")
        private @Nullable String kind;

        @Option(names = "--emergency", paramLabel = "REASON", description = "The reason, which a user on call must give.")
        private @Nullable String reason;

        /** May refuse to end a rollout. */
        void check(Rollout rollout) throws Refused {}

        final Rollout end(NamespaceApi api, GrayActionRequest.Action gray, CanaryActionRequest.CanaryAction canary)
                throws Refused {
            Rollout rollout = latest(api, name, kind);
            // A job that is run again finds its work done.
            if (!isActive(rollout) && (gray == GrayActionRequest.Action.PROMOTE
                    ? rollout.status().equals("promoted")
                    : List.of("aborted", "rolled_back").contains(rollout.status()))) {
                return rollout;
            }
            // A canary can be turned around after its end, which must not happen by accident.
            if (!isActive(rollout) && !CANARY.equals(kind)) {
                throw new Refused("The " + rollout.kind().replace('_', ' ') + " of " + name + " " + rollout.version()
                        + " has ended: " + rollout.status() + "."
                        + (rollout.kind().equals(CANARY)
                                ? " To change that verdict, add --kind=canary."
                                : rollout.status().equals("promoted")
                                        ? " To take it back, run '" + api.here("config rollback " + name) + "'."
                                        : ""));
            }
            check(rollout);
            if (rollout.kind().equals(CANARY)) {
                api.client().api().tell(api.post("/services/{service}/canary/actions", name)
                        .body(new CanaryActionRequest(canary, rollout.version(), reason)));
            } else {
                String path = "/configs/{item}/gray-releases/{version}";
                ApiCall call = api.post(path + "/actions", name, rollout.version())
                        .body(new GrayActionRequest(gray, reason));
                api.client().api().tell(gray == GrayActionRequest.Action.ABORT
                        ? call
                        : call.replacing(api.ask(api.get(path, name, rollout.version()), GrayRelease.class).number()));
            }
            return rollout;
        }
    }

    @Command(name = "promote", description = "Gives the new version to everyone now.", footer = "%nExample: bin/roster rollout promote orders")
    static final class Promote extends End {
        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Option(names = "--force", description = "Promotes it although it has failed, or no instance has tried it.")
        private boolean force;

        @Override
        void check(Rollout rollout) throws Refused {
            String doubt = Optional.ofNullable(rollout.analysis()).map(RolloutAnalysis::doubt).orElse(null);
            if (doubt != null && !force) {
                throw new Refused(doubt + ". To promote it anyway, add --force.");
            }
        }

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            Rollout ended = end(api, GrayActionRequest.Action.PROMOTE, CanaryActionRequest.CanaryAction.PROMOTE);
            if (waiting.isWanted()) {
                return await(api, waiting, ended);
            }
            // The version of an earlier promotion may have been replaced since.
            Result earlier = isActive(ended) || ended.kind().equals(CANARY) ? null : await(api, waiting, ended);
            return earlier == null || earlier.code() == ExitCode.DONE ? current(api, ended) : earlier;
        }
    }

    @Command(name = "abort", description = "Returns everyone to the old version.", footer = "%nExample: bin/roster rollout abort orders")
    static final class Abort extends End {
        @Override
        protected Result run(NamespaceApi api) throws Refused {
            return current(api, end(api, GrayActionRequest.Action.ABORT, CanaryActionRequest.CanaryAction.ROLL_BACK));
        }
    }
}
