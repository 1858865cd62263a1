package dev.roster.cli.publish;

import dev.roster.api.config.ChangeSet;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.RosterUnavailableException;
import dev.roster.routing.RoutingRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reports a publication, and with {@code --wait} follows it to the running instances. */
public final class WaitOptions {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Option(names = "--wait", description = "Succeed only when the running instances have applied the change.")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "DURATION", description = "How long to wait. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    @Option(names = "--min-clients", paramLabel = "NUMBER", description = "How many clients must apply each item. Default: 1.")
    private int minClients = 1;

    /** The JSON of every command that publishes. */
    record Report(List<Published.Version> versions, @Nullable Long changeSet, @Nullable String link,
            List<Delivery> deliveries) {}

    public boolean isWanted() {
        return wait;
    }

    public Result report(NamespaceApi api, Published published) throws InterruptedException {
        Long changeSet = published.changeSet();
        if (changeSet != null) {
            boolean approved = api.ask(api.get("/change-sets/{id}", changeSet), ChangeSet.class)
                    .status() == ChangeSet.Status.APPROVED;
            return Result.of(new Report(published.versions(), changeSet, api.link(changeSet), List.of()),
                    "Nothing is published yet. Change set " + changeSet
                            + (approved ? " is approved, and needs 'change publish': " : " is waiting for review: ")
                            + api.link(changeSet))
                    .with(ExitCode.IN_REVIEW);
        }
        String made = published.versions().stream().map(one -> one.line() + " in namespace " + api.namespace())
                .collect(Collectors.joining("\n"));
        if (!wait) {
            return Result.of(new Report(published.versions(), null, null, List.of()), made);
        }
        api.terminal().err().println(made);
        return until(api, () -> observe(api, published), new Report(published.versions(), null, null, List.of()));
    }

    /** Reports a publication of an earlier run, which may have been undone since. */
    public Result reportEarlier(NamespaceApi api, Published published) throws InterruptedException {
        List<Published.Version> versions = new ArrayList<>();
        List<Delivery> failed = new ArrayList<>();
        for (Published.Version one : published.versions()) {
            Delivery delivery = Delivery.observe(api, one.item(), one.version(), 0);
            // A gray release that has been promoted since has another version.
            versions.add(delivery.version() == one.version()
                    ? one
                    : new Published.Version(one.item(), delivery.version(), Published.Status.PUBLISHED));
            if (delivery.state() == Delivery.State.FAILED) {
                failed.add(delivery);
            }
        }
        return failed.isEmpty()
                ? report(api, new Published(versions, null))
                : Result.of(new Report(published.versions(), null, null, failed),
                        failed.stream().flatMap(Delivery::lines).collect(Collectors.joining("\n")))
                        .with(ExitCode.NOT_APPLIED);
    }

    private Result observe(NamespaceApi api, Published published) {
        // Clients confirm neither a deletion nor routing rules.
        List<Delivery> all = published.versions().stream()
                .filter(one -> one.status() != Published.Status.DELETED && RoutingRules.serviceOf(one.item()).isEmpty())
                .map(one -> Delivery.observe(api, one.item(), one.version(), minClients)).toList();
        Set<Delivery.State> states = all.stream().map(Delivery::state).collect(Collectors.toSet());
        Result result = Result.of(new Report(published.versions(), null, null, all),
                Stream.concat(all.stream().flatMap(Delivery::lines),
                        all.size() < published.versions().size()
                                ? Stream.of("Clients do not confirm deletions and routing rules.")
                                : Stream.empty())
                        .collect(Collectors.joining("\n")));
        if (states.contains(Delivery.State.FAILED)) {
            return result.with(ExitCode.NOT_APPLIED);
        }
        return states.contains(Delivery.State.PENDING) ? result.with(ExitCode.UNCONFIRMED) : result;
    }

    /**
     * Repeats a look while it is {@link ExitCode#UNCONFIRMED} or no server answers, until the time is up.
     *
     * @param unknown the data of the result if the last look failed
     */
    public Result until(NamespaceApi api, Supplier<Result> look, Object unknown) throws InterruptedException {
        Terminal terminal = api.terminal();
        Instant deadline = terminal.time().now().plus(timeout);
        String told = "";
        while (true) {
            Result result;
            try {
                result = look.get();
            } catch (RosterUnavailableException e) {
                result = Result.of(unknown, "No server answers: " + e.getMessage()).with(ExitCode.UNCONFIRMED);
            }
            if (result.code() != ExitCode.UNCONFIRMED) {
                return result;
            }
            if (!terminal.time().now().isBefore(deadline)) {
                terminal.err().println("roster: No confirmation within " + timeout.toSeconds()
                        + " s. The change stays as it is; --timeout waits longer.");
                return result.text().equals(told) ? Result.of(result.data(), "").with(result.code()) : result;
            }
            if (!result.text().equals(told)) {
                told = result.text();
                terminal.err().println(told);
            }
            terminal.time().sleep(PAUSE);
        }
    }
}
