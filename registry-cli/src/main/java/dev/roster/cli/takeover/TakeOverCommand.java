package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.TrustedCertificates;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Copies the instances or keys of a running Eureka or Consul to Roster, as a client of both. */
@Command(name = "take-over", description = "Copies data from a running Eureka or Consul during a migration.", footer = TakeOverCommand.EXAMPLE)
public final class TakeOverCommand {
    static final String EXAMPLE = "%nExample: bin/roster take-over eureka --from=http://eureka:8761/eureka --to=http://roster:8761/eureka --preview";
    private static final String CONSULS = " --from=http://consul:8500 --to=http://roster:8500";
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final PrintStream out;

    @Option(names = "--from", paramLabel = "ADDRESS", scope = ScopeType.INHERIT, description = "The URL that clients use for the old server.")
    private @Nullable URI from;

    @Option(names = "--to", paramLabel = "ADDRESS", scope = ScopeType.INHERIT, description = "Roster, at the port of the same protocol.")
    private @Nullable URI to;

    @Option(names = "--from-credentials", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with a token or USER:PASSWORD for the old server in its first line.")
    private @Nullable Path fromCredentials;

    @Option(names = "--to-credentials", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "A file with a token or USER:PASSWORD for Roster in its first line.")
    private @Nullable Path toCredentials;

    @Option(names = "--ca-file", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "Trusted CA certificates (PEM) for both servers.")
    private @Nullable String caFile;

    @Option(names = "--preview", scope = ScopeType.INHERIT, description = "Show the changes without making them.")
    private boolean preview;

    @Option(names = "--follow", scope = ScopeType.INHERIT, description = "Repeat every 5 seconds, until stopped.")
    private boolean follow;

    /** Options for instances. */
    static final class Copies {
        @Option(names = "--both-ways", description = "Also copy Roster's instances to the old server.")
        boolean bothWays;

        @Option(names = "--remove", description = "Remove the copies instead.")
        boolean remove;

        List<Mirror> between(ForeignServer old, ForeignServer roster,
                Function<ForeignServer, ForeignRegistry> protocol) {
            Mirror forth = mirror(old, roster, protocol);
            return bothWays ? List.of(forth, mirror(roster, old, protocol)) : List.of(forth);
        }

        private Mirror mirror(ForeignServer source, ForeignServer target,
                Function<ForeignServer, ForeignRegistry> protocol) {
            return new InstanceMirror(remove ? null : protocol.apply(source), protocol.apply(target),
                    target.toString());
        }
    }

    public TakeOverCommand(PrintStream out) {
        this.out = out;
    }

    @Command(name = "eureka", description = "Copies the instances that are up. Copies expire without --follow.", footer = EXAMPLE)
    String eureka(@Mixin Copies copies) throws IOException, Refused {
        return run((old, roster) -> copies.between(old, roster, EurekaRegistry::new));
    }

    @Command(name = "consul-services", description = "Copies the instances that are not critical.", footer = "%nExample: bin/roster take-over consul-services"
            + CONSULS + " --follow")
    String consulServices(@Mixin Copies copies) throws IOException, Refused {
        return run((old, roster) -> copies.between(old, roster, ConsulRegistry::new));
    }

    @Command(name = "consul-kv", description = "Copies keys with their values and flags.", footer = "%nExample: bin/roster take-over consul-kv"
            + CONSULS + " --prefix=config/")
    String consulKeys(
            @Option(names = "--prefix", paramLabel = "KEY", defaultValue = "", description = "The key prefix. Default: all keys.") String prefix,
            @Option(names = "--overwrite", description = "Replace keys that have other content in Roster.") boolean overwrite,
            @Option(names = "--delete", description = "Delete keys with the prefix that only Roster has.") boolean delete)
            throws IOException, Refused {
        return run((old, roster) -> List.of(new KeyMirror(old, roster, prefix, overwrite, delete)));
    }

    private String run(BiFunction<ForeignServer, ForeignServer, List<Mirror>> mirrors) throws IOException, Refused {
        if (from == null || to == null) {
            throw new Refused("Give the address of the old server with --from=…, and that of Roster with --to=….");
        }
        HttpClient client = TrustedCertificates.httpClient(caFile);
        MirrorRounds rounds = new MirrorRounds(
                mirrors.apply(new ForeignServer(client, "--from", from, fromCredentials, PATIENCE),
                        new ForeignServer(client, "--to", to, toCredentials, PATIENCE)),
                out::println, System::nanoTime);
        MirrorRounds.Tally tally = rounds.first(preview);
        if (preview) {
            return "%d to change, %d to skip. Nothing was changed.".formatted(tally.changed(), tally.skipped());
        }
        String summary = "%d changed, %d skipped, %d failed.".formatted(tally.changed(), tally.skipped(),
                tally.failed());
        if (follow) {
            out.println(summary + " Following until stopped.");
            return follow(rounds);
        }
        if (tally.failed() > 0) {
            throw new Refused(summary + " Run the command again to retry the failures.");
        }
        return summary;
    }

    private static String follow(MirrorRounds rounds) {
        try {
            while (true) {
                Thread.sleep(PAUSE.toMillis());
                rounds.next();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "Stopped.";
        }
    }
}
