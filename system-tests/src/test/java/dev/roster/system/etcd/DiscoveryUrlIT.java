package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.client.RosterClient;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cluster.bootstrap.ClusterMembers;
import dev.roster.server.cluster.bootstrap.UrlDiscovery;
import dev.roster.server.settings.DiscoveryProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Members that find each other at a real etcd, and at another Roster. */
@BesideEtcd
@Tag("compat")
class DiscoveryUrlIT {
    @TempDir
    Path directory;

    @Test
    void ofFiveThatRaceAtEtcdThreeAgreeAndTwoAreTurnedAway(SideBySide both) throws IOException {
        race(both.etcd().endpoint() + "/v2/keys/discovery/race", null);
    }

    @Test
    void soItIsAtRosterWithTheTokenOfAnApplication(SideBySide both) throws IOException {
        race(both.process().address() + "/api/v1/namespaces/discovery/keys/race",
                Files.writeString(directory.resolve("token"), both.process().issueToken(Role.APPLICATION)));
    }

    @Test
    @Tag("long")
    void processesBeginAClusterThoughOneIsKilledWhileItWaits(SideBySide both) {
        String path = "/v2/keys/discovery/processes";
        assertThat(both.etcd().http("PUT", path + "/_config/size", "value=2").statusCode()).isEqualTo(201);
        String url = both.etcd().endpoint() + path;
        try (RosterProcess a = process("a", url); RosterProcess b = process("b", url)) {
            a.start();
            await().atMost(Duration.ofMinutes(2)).failFast(() -> assertThat(a.isRunning()).as(a::logTail).isTrue())
                    .until(() -> a.log().contains("1 of 2 have registered"));
            a.kill();

            b.start();
            a.start().awaitReady();
            b.awaitReady();

            try (RosterClient client = RosterClient.builder().address(a.address().toString()).build()) {
                client.keys().put("greeting", "hello");
                assertThat(client.cluster().status().members()).hasSize(2);
            }
            assertThat(b.dataDirectory().resolve("members-found")).hasContent(
                    url + "\na=127.0.0.1:" + a.clusterPort() + "\nb=127.0.0.1:" + b.clusterPort());
        }
    }

    private static RosterProcess process(String name, String url) {
        return RosterProcess.builder().property("roster.cluster.member", name)
                .property("roster.cluster.members-from", url).property("roster.security.enabled", "false")
                .startTimeout(Duration.ofMinutes(2)).build();
    }

    private void race(String url, @Nullable Path token) {
        Map<String, Future<List<String>>> starts = new TreeMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String name : List.of("a", "b", "c", "d", "e")) {
                starts.put(name, threads.submit(() -> find(name, url, token)));
            }
        }

        List<String> members = new ArrayList<>();
        starts.forEach((name, start) -> {
            if (start.state() == Future.State.SUCCESS) {
                members.add(name);
            } else {
                assertThat(start.exceptionNow()).isInstanceOf(StartRefusedException.class)
                        .hasMessageContaining("complete without " + name);
            }
        });
        assertThat(members).hasSize(3).allSatisfy(name -> assertThat(starts.get(name).resultNow()).isEqualTo(members));
    }

    private List<String> find(String name, String url, @Nullable Path token) throws IOException {
        RosterProperties.Cluster cluster = new Binder(new MapConfigurationPropertySource(Map.of("roster.cluster.member",
                name, "roster.cluster.members-from", url, "roster.cluster.expected-members", "3")))
                .bindOrCreate("roster", RosterProperties.class).cluster();
        UrlDiscovery discovery = new UrlDiscovery(
                new DiscoveryProperties(name + ".test", token, null, null, null, Side.PATIENCE), bundle -> {
                    throw new AssertionError(bundle);
                }, System::nanoTime, Thread::sleep);
        return ClusterMembers.of(cluster, Files.createDirectory(directory.resolve(name)), discovery).all().stream()
                .map(MemberAddress::id).toList();
    }
}
