package dev.roster.cli.admin;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.MemberRequest;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Shows and changes the members of a running cluster. */
@Command(name = "members", description = "Lists or changes the members of a running cluster.", footer = MembersCommand.EXAMPLE)
public final class MembersCommand implements Callable<String> {
    static final String EXAMPLE = "%nExample: bin/roster members --url=http://10.0.0.1:7400 --user=ann --password-file=ann.txt";
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String MEMBERS = "/api/v1/cluster/members";

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Override
    public String call() throws IOException, Refused {
        return table(server.get("/api/v1/cluster"));
    }

    @Command(name = "add", description = "Adds a member as a non-voting learner.", footer = "%nExample: bin/roster members add d")
    String add(@Parameters(paramLabel = "NAME", description = "Its roster.cluster.member.") String member)
            throws IOException, Refused {
        return table(server.call("POST", MEMBERS, JSON.writeValueAsString(new MemberRequest(member))));
    }

    @Command(name = "promote", description = "Promotes a learner to a voter.", footer = "%nExample: bin/roster members promote d")
    String promote(@Parameters(paramLabel = "NAME", description = "Its roster.cluster.member.") String member)
            throws IOException, Refused {
        return table(server.call("POST", MEMBERS + "/" + AccessCommand.encode(member) + "/promote", ""));
    }

    @Command(name = "remove", description = "Removes a member.", footer = "%nExample: bin/roster members remove a")
    String remove(@Parameters(paramLabel = "NAME", description = "Its roster.cluster.member.") String member)
            throws IOException, Refused {
        return table(server.call("DELETE", MEMBERS + "/" + AccessCommand.encode(member), ""));
    }

    @Command(name = "rebuild", description = "Saves the data of a member that has diverged as a backup, and resyncs it.", footer = "%nExample: bin/roster members rebuild c")
    String rebuild(@Parameters(paramLabel = "NAME", description = "Its roster.cluster.member.") String member)
            throws IOException, Refused {
        server.call("POST", MEMBERS + "/" + AccessCommand.encode(member) + "/rebuild", "").close();
        return member
                + " exits now. Start it again, unless Kubernetes or systemd does. It then saves its data as diverged-<time>/state.backup in its data directory, and resyncs.";
    }

    @Command(name = "lead", description = "Makes a member the leader.", footer = "%nExample: bin/roster members lead b")
    String lead(@Parameters(paramLabel = "NAME", description = "Its roster.cluster.member.") String member)
            throws IOException, Refused {
        return table(server.call("PUT", "/api/v1/cluster/leader", JSON.writeValueAsString(new MemberRequest(member))));
    }

    /** Returns a line break and how long the way back stays open; nothing unless an upgrade is to be finalized. */
    static String pendingUpgrade(ClusterStatus status) {
        if (!Boolean.FALSE.equals(status.finalized())) {
            return "";
        }
        Instant due = status.finalizesAt();
        return due == null
                ? "\nThe upgrade is not finalized: see 'bin/roster cluster finalize --help'."
                : "\nThe upgrade finalizes itself at " + due.truncatedTo(ChronoUnit.SECONDS)
                        + ". After that, going back means restoring a backup; see docs/operating/upgrade.md.";
    }

    /** Formats the members in a response as a table. */
    static String table(InputStream answer) throws IOException {
        ClusterStatus status;
        try (answer) {
            status = JSON.readValue(answer.readAllBytes(), ClusterStatus.class);
        }
        String members = status.members().stream().map(member -> "%-16s %-24s %-8s %-12s %s".formatted(member.id(),
                member.address() == null ? "-" : member.address(),
                member.id().equals(status.leader()) ? "leader" : role(member),
                version(member), trouble(member)).stripTrailing())
                .collect(Collectors.joining("\n"));
        String pending = pendingUpgrade(status);
        if (status.disagreement() != null) {
            pending += "\nMembers have different data, and no majority agrees: " + status.disagreement();
        }
        if (status.leader() == null) {
            members += "\nThere is no leader, so writes fail. If most voters stay unreachable, the quorum is lost:"
                    + " see docs/operating/recovery.md.";
        }
        return status.dataVersion() == null ? members : members + pending + "\ndata version " + status.dataVersion();
    }

    private static String role(ClusterStatus.Member member) {
        return member.voter() ? "voter" : Boolean.TRUE.equals(member.replica()) ? "replica" : "learner";
    }

    private static String trouble(ClusterStatus.Member member) {
        if (member.divergence() != null) {
            return "diverged: " + member.divergence();
        }
        if (!member.reachable()) {
            return "not reachable";
        }
        if (Boolean.TRUE.equals(member.stalled())) {
            return "stalled";
        }
        return member.clockErrorSeconds() == null ? "" : "clock off by " + member.clockErrorSeconds() + " s";
    }

    private static String version(ClusterStatus.Member member) {
        if (member.dataVersion() == null) {
            return "-";
        }
        return "data " + member.dataVersion() + (member.version() == null ? "" : ", " + member.version());
    }
}
