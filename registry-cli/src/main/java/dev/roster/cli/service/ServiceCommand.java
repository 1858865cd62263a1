package dev.roster.cli.service;

import dev.roster.api.overview.FailureCause;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.RequestFailure;
import dev.roster.api.registry.CheckStatus;
import dev.roster.api.registry.DrainResult;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.RememberedOverride;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.registry.ValueCount;
import dev.roster.api.rollout.ChangeRegression;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.connection.WatchCommand;
import dev.roster.client.WatchStatus;
import dev.roster.routing.InstanceLabels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions on services and their instances. */
@Command(name = "service", description = "Lists, shows and watches services, and drains instances.", footer = "%nExample: bin/roster service list")
public final class ServiceCommand extends NamespaceOptions implements CommandGroup {
    @Override
    public List<Class<?>> actions() {
        return List.of(ListServices.class, Show.class, Watch.class, Drain.class);
    }

    @Command(name = "list", description = "Lists services with their health; those that need attention come first.", footer = "%nExample: bin/roster service list --namespace=shop")
    static final class ListServices extends ApiCommand {
        @Override
        protected Result run(NamespaceApi api) {
            List<ServiceHealth> all = new ArrayList<>();
            String cursor = null;
            do {
                ServiceReport page = api.ask(
                        api.get("/service-report").query("limit", NamespaceApi.PAGE).query("cursor", cursor),
                        ServiceReport.class);
                all.addAll(page.services());
                cursor = page.nextCursor();
            } while (cursor != null);
            Map<String, String> failing = warnOfFailures(api, null).stream().collect(Collectors
                    .toMap(RequestFailure::service, one -> Math.round(one.errorPercent()) + "% of its requests fail"));
            Table table = new Table("SERVICE", "HEALTHY", "VERSIONS", "PROBLEM");
            all.forEach(one -> table.add(one.name(), one.healthy() + "/" + one.instances(),
                    one.versions().most().stream().map(ValueCount::value).collect(Collectors.joining(",")),
                    one.concern() == null ? failing.get(one.name()) : one.concern().text()));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "show", description = "Shows the instances of a service, and why one is not up.", footer = "%nExample: bin/roster service show orders")
    static final class Show extends ApiCommand {
        @Parameters(index = "0", paramLabel = "SERVICE", description = "Its name.")
        private String service = "";

        @Override
        protected Result run(NamespaceApi api) {
            ServiceInstances found = api.ask(api.get("/services/{service}/report", service), ServiceInstances.class);
            warnOfFailures(api, service);
            List<RememberedOverride> gone = api.client().api()
                    .list(api.get("/services/{service}/overrides", service), RememberedOverride.class).items()
                    .stream().filter(one -> one.goneAt() != null).toList();
            Table remembered = new Table("GONE INSTANCE", "HOST", "STATUS", "WEIGHT", "REMEMBERED UNTIL", "REASON");
            gone.forEach(one -> remembered.add(one.id(), Objects.requireNonNullElse(one.hostName(), one.host()),
                    one.override().status(), one.override().weight(), one.expiresAt(),
                    "set by " + one.override().by() + ": " + one.override().reason()));
            return Result.of(found, table(found) + (gone.isEmpty() ? "" : "\n\n" + remembered));
        }
    }

    @Command(name = "watch", description = "Prints the instances that callers are offered, now and after each change.", footer = "%nExample: bin/roster service watch orders")
    static final class Watch extends WatchCommand {
        @Parameters(index = "0", paramLabel = "SERVICE", description = "Its name.")
        private String service = "";

        @Override
        protected void read(NamespaceApi api) {
            if (api.find(api.get("/services/{service}", service), ServiceInstances.class).isEmpty()) {
                api.terminal().err().println("roster: " + service + " has no instance yet.");
            }
        }

        @Override
        protected Supplier<WatchStatus> open(NamespaceApi api) {
            api.client().watch().service(service,
                    state -> emit(Result.of(state, Table.cell(api.terminal().time().now()) + "\n" + table(state))));
            return api.client().watch()::status;
        }
    }

    @Command(name = "drain", description = "Takes an instance out of traffic, and waits until its callers have confirmed that.", footer = "%nExample: bin/roster service drain orders orders-1 --reason=maintenance")
    static final class Drain extends ApiCommand {
        @Parameters(index = "0", paramLabel = "SERVICE", description = "Its name.")
        private String service = "";

        @Parameters(index = "1", paramLabel = "INSTANCE", description = "Its id.")
        private String id = "";

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why.")
        private String reason = "Drained from the command line";

        @Option(names = "--timeout", paramLabel = "DURATION", description = "How long to wait, up to 25s. Default: 20s.")
        private Duration timeout = Duration.ofSeconds(20);

        @Option(names = "--undo", description = "Put the instance back into traffic.")
        private boolean undo;

        @Option(names = "--force", description = "Drain even the last instance that is up.")
        private boolean force;

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            String path = "/services/{service}/instances/{id}";
            if (undo) {
                api.client().api().tell(api.delete(path + "/override", service, id).query("only", "status"));
                return api.find(api.get(path, service, id), Instance.class)
                        .map(now -> Result.of(now, id + " is " + Table.cell(now.status()) + "."))
                        .orElseGet(
                                () -> Result.of(Map.of("id", id), id + " will get traffic when it registers again."));
            }
            if (!force && api
                    .list(api.get("/services/{service}/instances", service).query("healthy", true), Instance.class, 2)
                    .stream().map(Instance::id).toList().equals(List.of(id))) {
                throw new Refused(
                        id + " is the last healthy instance of " + service + ". To drain it anyway, add --force.");
            }
            DrainResult result = api.ask(api.post(path + "/drain", service, id).query("override", true)
                    .query("reason", reason).query("wait", timeout).patient(timeout), DrainResult.class);
            String silent = result.silent() == 0
                    ? ""
                    : " " + result.silent() + " other callers never confirm, and may still send requests.";
            return result
                    .outcome() == DrainResult.Outcome.ACKNOWLEDGED
                            ? Result.of(result,
                                    id + " is draining; " + result.subscribers() + " callers have confirmed it."
                                            + silent)
                            : Result.of(result,
                                    id + " is draining, but these have not confirmed it: "
                                            + Stream.concat(
                                                    result.pending().stream()
                                                            .map(one -> Objects.requireNonNullElse(one.name(),
                                                                    one.address())),
                                                    result.unheardMembers().stream()
                                                            .map(member -> "the callers at member " + member))
                                                    .collect(Collectors.joining(", "))
                                            + "." + silent)
                                    .with(ExitCode.UNCONFIRMED);
        }
    }

    /** Instances can be up while all their requests fail. */
    private static List<RequestFailure> warnOfFailures(NamespaceApi api, @Nullable String service) {
        Overview overview = api.ask(api.get("/overview").query("application", service), Overview.class);
        Stream.ofNullable(overview.findings())
                .flatMap(List::stream).flatMap(finding -> Stream.ofNullable(finding.failure()))
                .forEach(one -> api.terminal().err().printf("roster: warning: since %s: %s %s%n",
                        Table.cell(one.since()),
                        one.message(), nextStep(api, one)));
        Stream.ofNullable(overview.regressions()).flatMap(List::stream).filter(ChangeRegression::atStart)
                .forEach(one -> api.terminal().err().printf(
                        "roster: warning: an instance of %s could not start with version %d of %s. %s.%n",
                        one.service(),
                        one.version(), one.item(), Table.cell(one.evidence())));
        return Objects.requireNonNullElse(overview.failures(), List.of());
    }

    private static String nextStep(NamespaceApi api, RequestFailure failure) {
        return failure.lastChanges().stream().flatMap(entry -> Stream.ofNullable(entry.change()))
                .filter(one -> !failure.undone())
                .map(one -> "To undo it, run '" + api.here("change revert " + one.name() + "@" + one.number()) + "'.")
                .reduce((one, other) -> one + " " + other)
                .orElseGet(() -> "See '" + api.here(command(failure)) + "'.");
    }

    private static String command(RequestFailure failure) {
        FailureCause cause = Objects.requireNonNull(failure.cause());
        return switch (cause.kind()) {
            case "gray_release", "canary" -> "rollout status";
            case "hidden" -> "activity --application=" + failure.service();
            case "change", "rotation", "restore", "unknown", "unreachable" ->
                "activity --application=" + cause.service();
            default -> "service show " + cause.service();
        };
    }

    private static String table(ServiceInstances service) {
        Table table = new Table("INSTANCE", "ADDRESS", "STATUS", "SINCE", "VERSION", "ZONE", "REASON");
        service.instances()
                .forEach(one -> table.add(one.id(), one.host() + ":" + one.port(), one.status(), one.statusSince(),
                        InstanceLabels.of(one).versionOrEmpty(), one.zone(), String.join("; ", reasons(one))));
        return table.toString();
    }

    private static List<String> reasons(Instance instance) {
        List<String> reasons = new ArrayList<>();
        Optional.ofNullable(instance.failing()).stream().flatMap(List::stream)
                .forEach(one -> reasons.add(one.name() + (one.message() == null ? " is down" : ": " + one.message())));
        instance.checks().stream().filter(one -> one.status() != CheckStatus.PASSING)
                .forEach(one -> reasons.add("check " + one.id() + ": " + one.output()));
        Optional.ofNullable(instance.override())
                .ifPresent(one -> reasons.add("set by " + one.by() + ": " + one.reason()));
        Optional.ofNullable(instance.maintenance())
                .ifPresent(one -> reasons.add("maintenance by " + one.by() + ": " + one.reason()));
        if (instance.silentSince() != null) {
            reasons.add("no heartbeat, kept by self-preservation");
        }
        if (instance.lastResort() != null) {
            reasons.add("gets traffic because no other instance is healthy");
        }
        if (instance.flapping()) {
            reasons.add("flapping");
        }
        return reasons;
    }
}
