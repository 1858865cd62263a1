package dev.roster.cli.admin;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.cli.command.Durations;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commands that act on all members of a cluster. */
@Command(name = "cluster", description = "Works on all members of a running cluster.", footer = ClusterCommand.EXAMPLE)
public final class ClusterCommand {
    static final String EXAMPLE = "%nExample: bin/roster cluster upgrade --url=https://a.example.org:7400 --restart='ssh {host} sudo systemctl restart roster'";
    private static final Duration LONGEST = Duration.ofDays(1);

    private final PrintStream out;

    @Mixin
    private final ServerConnection server = new ServerConnection();

    public ClusterCommand(PrintStream out) {
        this.out = out;
    }

    /** Options of an upgrade. */
    static final class Steps {
        @Option(names = "--restart", paramLabel = "COMMAND", description = "The shell command that restarts one member with the new version; {member} and {host} are substituted.")
        String restart = "";

        @Option(names = "--to", paramLabel = "VERSION", description = "The target version; members that already run it are skipped.")
        @Nullable
        String version;

        @Option(names = "--members", paramLabel = "NAME=ADDRESS", split = ",", description = "The members' URLs, if not on their hosts at the port of --url.")
        @Nullable
        Map<String, URI> members;

        @Option(names = "--management-port", paramLabel = "PORT", description = "The members' management.server.port, if they have one.")
        @Nullable
        Integer managementPort;

        @Option(names = "--skip", paramLabel = "NAME", split = ",", description = "Members to skip.")
        @Nullable
        Set<String> skipped;

        @Option(names = "--repair", paramLabel = "NAME", description = "A member that is down or not ready, to restart first.")
        @Nullable
        String repair;

        @Option(names = "--timeout", paramLabel = "TIME", description = "Timeout for the command, and then for the member to catch up. Default: 5m.")
        String timeout = "5m";

        @Option(names = "--settle", paramLabel = "TIME", description = "How long all members must be healthy before the next restart. Default: 10s.")
        String settle = "10s";

        @Option(names = "--outage", description = "Accept a write outage in a cluster of fewer than three voters.")
        boolean outage;
    }

    @Command(name = "upgrade", description = "Runs a rolling upgrade or downgrade, and stops at the first problem.", footer = EXAMPLE)
    String upgrade(@Mixin Steps steps) throws IOException, Refused, InterruptedException {
        if (!steps.restart.contains("{member}") && !steps.restart.contains("{host}")) {
            throw new Refused("--restart='" + steps.restart + "' does not say which member to restart. Give a command"
                    + " with {member} or {host} in it, such as --restart='ssh {host} sudo systemctl restart roster'.");
        }
        if (steps.managementPort != null && (steps.managementPort < 1 || steps.managementPort > 65_535)) {
            throw new Refused(
                    "--management-port=" + steps.managementPort + " is not a valid port. Give one from 1 to 65535.");
        }
        RollingUpgrade.Plan plan = new RollingUpgrade.Plan(steps.version,
                Objects.requireNonNullElse(steps.skipped, Set.of()),
                duration("--timeout", steps.timeout, Duration.ofSeconds(1)),
                duration("--settle", steps.settle, Duration.ZERO), steps.outage);
        // Check up front: failing only at the leader would leave the cluster half upgraded.
        JsonNode caller = read("/api/v1/identity", JsonNode.class);
        // The oldest release has no grants, only global roles.
        if (!caller.path(caller.has("grants") ? "everywhere" : "role").asString("").equals("admin")) {
            throw new Refused("Only an admin can hand leadership over, and " + caller.path("name").asString("")
                    + " is not an admin. Give --user=… with --password-file=…, or --token-file=….");
        }
        ClusterStatus cluster = read("/api/v1/cluster", ClusterStatus.class);
        Map<String, URI> addresses = HttpFleet.addresses(cluster, URI.create(server.address()),
                Objects.requireNonNullElse(steps.members, Map.of()));
        cluster.members().stream().filter(member -> !addresses.containsKey(member.id())).forEach(
                replica -> out
                        .println(replica.id() + " is a read replica, and is restarted only if --members names it"));
        HttpClient http = server.client();
        RollingUpgrade upgrade = new RollingUpgrade(
                cluster.members().stream().map(ClusterStatus.Member::id).filter(addresses::containsKey).toList(),
                new HttpFleet(http, server.authorization(), cluster, addresses, steps.managementPort, steps.restart,
                        plan.timeout()),
                plan,
                out::println);
        if (steps.repair != null) {
            upgrade.repair(steps.repair);
        }
        return upgrade.run();
    }

    @Command(name = "finalize", description = "Saves a backup and finalizes an upgrade now. Earlier releases can no longer read the data afterwards.", footer = "%nExample: bin/roster cluster finalize --url=https://a.example.org:7400 --token-file=admin.token")
    String finalizeUpgrade(
            @Option(names = "--no-backup", description = "Do not save a backup first.") boolean noBackup,
            @Option(names = "--skip-unhealthy", description = "Go on without members that are unreachable or stalled.") boolean skipUnhealthy)
            throws IOException, Refused {
        ClusterStatus before = read("/api/v1/cluster", ClusterStatus.class);
        if (before.finalized() == null) {
            throw new Refused(before.member() + " runs an older version or is still starting. Nothing was changed:"
                    + " upgrade all members, and wait until they are ready.");
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        if (noBackup) {
            query.add("backup=false");
        }
        if (skipUnhealthy) {
            query.add("skipUnhealthy=true");
        }
        try (InputStream response = server.call("POST", "/api/v1/cluster/finalize" + query, "")) {
            return (before.finalized() ? "There is nothing to finalize" : "The upgrade is finalized")
                    + ": the cluster writes data version "
                    + JsonMapper.shared().readValue(response, ClusterStatus.class).dataVersion() + ".";
        }
    }

    @Command(name = "space", description = "Shows what takes the space of the store.", footer = "%nExample: bin/roster cluster space --url=https://a.example.org:7400 --token-file=admin.token")
    String space(
            @Option(names = "--limit", paramLabel = "NUMBER", defaultValue = "10", description = "The rows of each table, up to 100. Default: 10.") int limit)
            throws IOException, Refused {
        if (limit < 1 || limit > SpaceText.MAX_ROWS) {
            throw new Refused(
                    "--limit=" + limit + " is out of range. Give a number from 1 to " + SpaceText.MAX_ROWS + ".");
        }
        return SpaceText.of(read("/api/v1/cluster/space", ClusterSpace.class), limit);
    }

    private <T> T read(String path, Class<T> type) throws IOException, Refused {
        try (InputStream answer = server.get(path)) {
            return JsonMapper.shared().readValue(answer, type);
        } catch (JacksonException e) {
            throw new Refused(
                    server.address() + " does not respond like a Roster server. Give a member's address with --url=….");
        }
    }

    private static Duration duration(String option, String value, Duration least) throws Refused {
        try {
            Duration duration = Durations.parse(value);
            if (duration.compareTo(least) >= 0 && duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, like a value out of range.
        }
        throw new Refused(option + "=" + value + " is not a duration from " + least.toSeconds()
                + " s to a day. Give one such as 30s or 5m.");
    }
}
