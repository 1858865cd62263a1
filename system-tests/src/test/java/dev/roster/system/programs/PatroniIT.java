package dev.roster.system.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Two nodes of Patroni with a password and the rights that docs/migrating/etcd.md prescribes. */
@Tag("long")
@Isolated
class PatroniIT {
    private static final Pattern RENEWED = Pattern.compile("the leader with the lock");

    /** At one loop in 2 seconds, these outlast the lease of 30. */
    private static final int LOOPS = 20;

    @Test
    void hasOnePrimaryAfterEachFault(@TempDir Path first, @TempDir Path second) throws Exception {
        List.of("patroni", "pg_ctlcluster", "etcdctl").forEach(Tools::require);
        try (ProgramCluster roster = new ProgramCluster("etcd", _ -> {})) {
            provision(roster);
            try (PatroniNode a = new PatroniNode("a", first, roster.addresses());
                    PatroniNode b = new PatroniNode("b", second, roster.addresses())) {
                try {
                    runFaults(roster, a, b);
                } finally {
                    System.out.println("--- Patroni a\n" + a.log() + "--- Patroni b\n" + b.log());
                }
            }
        }
    }

    private static void runFaults(ProgramCluster roster, PatroniNode a, PatroniNode b) throws IOException {
        PatroniNode primary = awaitPrimary(a, b);
        assertThat(primary.sql("create table orders (id int)")).isEmpty();
        replicate(1, a, b);

        roster.killLeader();
        awaitRenewals(LOOPS, a, b);
        assertThat(awaitPrimary(a, b)).isSameAs(primary);
        assertThat(primary.log()).doesNotContainIgnoringCase("demot");
        replicate(2, a, b);

        roster.restartAll();
        awaitRenewals(3, a, b);
        replicate(3, a, b);
        assertThat(List.of(a.log(), b.log())).allMatch(log -> log.contains("Invalid auth token"));

        PatroniNode failing = awaitPrimary(a, b);
        PatroniNode survivor = failing == a ? b : a;
        failing.kill();
        eventually("failover").until(() -> survivor.sql("insert into orders values (4)"), String::isEmpty);
        assertThat(survivor.sql("select id from orders order by id").lines()).containsExactly("1", "2", "3", "4");
    }

    private static PatroniNode awaitPrimary(PatroniNode a, PatroniNode b) {
        String query = "select pg_is_in_recovery()";
        List<String> inRecovery = eventually("a primary and a replica").until(() -> List.of(a.sql(query), b.sql(query)),
                both -> both.containsAll(List.of("f", "t")));
        return inRecovery.getFirst().equals("f") ? a : b;
    }

    private static void awaitRenewals(int count, PatroniNode a, PatroniNode b) throws IOException {
        long wanted = renewals(a, b) + count;
        eventually("renewals of the leader's key").until(() -> renewals(a, b) >= wanted);
    }

    private static long renewals(PatroniNode a, PatroniNode b) throws IOException {
        return RENEWED.matcher(a.log() + b.log()).results().count();
    }

    private static void replicate(int row, PatroniNode a, PatroniNode b) throws IOException {
        assertThat(awaitPrimary(a, b).sql("insert into orders values (" + row + ")")).isEmpty();
        for (PatroniNode node : List.of(a, b)) {
            eventually("row " + row).until(() -> node.sql("select count(*) from orders"),
                    Integer.toString(row)::equals);
        }
    }

    private static void provision(ProgramCluster roster) throws IOException, InterruptedException {
        for (String line : List.of("user add " + PatroniNode.USER + ":" + PatroniNode.PASSWORD, "role add Databases",
                "role grant-permission Databases readwrite /service/orders/ --prefix",
                "user grant-role " + PatroniNode.USER + " Databases", "auth enable")) {
            List<String> command = new ArrayList<>(List.of("etcdctl", "--dial-timeout=60s", "--command-timeout=60s",
                    "--endpoints=" + String.join(",", roster.addresses()), "--user=admin:" + roster.cluster().token()));
            command.addAll(List.of(line.split(" ", -1)));
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
            Process etcdctl = builder.start();
            String output = new String(etcdctl.getInputStream().readAllBytes(), UTF_8);
            assertThat(etcdctl.waitFor()).as(output).isZero();
        }
    }

    private static ConditionFactory eventually(String what) {
        return await(what).atMost(ProgramCluster.TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }
}
