package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of {@code etcdctl} for users, roles, members and upkeep, beside an etcd of its own whose authentication is on. */
@BesideEtcd
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("compat")
class EtcdctlAdminIT {

    private static final String AS_ROOT = " --user=root:secret";
    private static final String PASSWORD = "the-first-password";
    private static final String AS_EVE = " --user=v3-eve:" + PASSWORD;

    private final SideBySide both;
    private final EtcdProcess etcd;
    private final String token;

    EtcdctlAdminIT(SideBySide both) {
        this.both = both;
        this.token = both.process().issueToken(Role.ADMIN);
        this.etcd = EtcdProcess.start();
        etcd.side().ctl("user add root:secret");
        assertThat(etcd.side().ctl("auth enable").out()).contains("Authentication Enabled");
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    @Test
    void rolesAndTheirPermissions() {
        String text = assertSame(t -> {
            asAdmin(t, "role add v3-a", "role add v3-a", "role add ''", "role get v3-a", "role get v3-none",
                    "role list",
                    "role grant-permission v3-a readwrite /b/ --prefix", "role grant-permission v3-a read '/a é*'",
                    "role grant-permission v3-a readwrite c d", "role grant-permission v3-a read '' --prefix",
                    "role get v3-a",
                    "role grant-permission v3-a read /b/ --prefix", "role grant-permission v3-none read a",
                    "role get v3-a -w json",
                    "role revoke-permission v3-a /b/", "role revoke-permission v3-a /b/ --prefix",
                    "role revoke-permission v3-a '' --prefix", "role get v3-a", "role delete v3-a", "role delete v3-a",
                    "role delete root");
        });

        assertThat(text).contains("[/b/, /b0) (prefix /b/)", "\nv3-a\n", "permission is not granted to the role",
                "Role v3-a deleted");
    }

    @Test
    void usersAndTheirRoles() {
        String text = assertSame(t -> asAdmin(t, "user add v3-bob --no-password", "user add v3-bob --no-password",
                "user add '' --no-password", "user list", "role add v3-c", "role add v3-b",
                "user grant-role v3-bob v3-c",
                "user grant-role v3-bob v3-b", "user grant-role v3-bob v3-b", "user grant-role v3-bob v3-none",
                "user grant-role V3 v3-b",
                "user get v3-bob", "user revoke-role v3-bob v3-b", "user revoke-role v3-bob v3-b", "role delete v3-c",
                "role delete v3-b",
                "user get v3-bob -w json", "user delete v3-bob", "user delete v3-bob", "user get v3-bob"));

        assertThat(text).contains("Roles: v3-b v3-c", "\nv3-bob\n", "user name already exists", "User v3-bob deleted");
    }

    @Test
    void whatAUserMayDo() {
        String text = assertSame(t -> {
            asAdmin(t, "user add v3-eve:" + PASSWORD, "role add v3-d", "user grant-role v3-eve v3-d",
                    "role grant-permission v3-d readwrite /auth/a --prefix",
                    "role grant-permission v3-d read /auth/b --prefix");
            Stream.of("put /auth/a1 one", "put /auth/b1 two", "get /auth/a /auth/c", "get /auth/a /auth/d",
                    "del /auth/a /auth/c",
                    "user get v3-eve --detail", "user get root", "user list", "role list",
                    "user grant-role v3-eve root",
                    "role grant-permission v3-d read x", "member remove 1", "auth disable", "alarm list",
                    "endpoint health")
                    .forEach(line -> t.ctl(line + AS_EVE));
            t.ctl("txn" + AS_EVE, "\nget /auth/a1\n\nput /auth/b1 never\n\n");
            t.ctl("user passwd v3-eve --interactive=false" + AS_EVE, "the-second-password\n");
            t.ctl("user passwd v3-eve --interactive=false" + admin(t.side()), "the-second-password\n");
            t.ctl("del /auth/a1" + AS_EVE);
            t.ctl("del /auth/a1 --user=v3-eve:the-second-password");
            asAdmin(t, "role delete v3-d");
            t.ctl("get /auth/a1 --user=v3-eve:the-second-password");
            asAdmin(t, "user delete v3-eve");
        });

        assertThat(text).contains("/auth/a1\none", "etcdserver: permission denied", "Password updated",
                "authentication failed");
    }

    /** The lines before {@code auth enable} need an admin's credentials at Roster, and a new etcd ignores them. */
    @Test
    void aProvisioningScript() {
        String asRoot = " --user=root:" + PASSWORD;
        String asShop = " --user=v3-Shop@EU:" + PASSWORD;
        try (EtcdProcess fresh = EtcdProcess.start()) {
            assertThat(SideBySide.assertSame(fresh.side(), both.roster(), t -> {
                asAdmin(t, "user add root:" + PASSWORD, "auth enable");
                Stream.of("user get root", "user add v3-Shop@EU:" + PASSWORD, "role add 'v3-Shop R/W'",
                        "role grant-permission 'v3-Shop R/W' readwrite /script/ --prefix",
                        "user grant-role v3-Shop@EU 'v3-Shop R/W'", "user get v3-Shop@EU --detail", "auth enable")
                        .forEach(line -> t.ctl(line + asRoot));
                t.ctl("put /script/a one" + asShop);
                t.ctl("put /other one" + asShop);
                t.ctl("get /script/a");
                Stream.of("user delete v3-Shop@EU", "role delete 'v3-Shop R/W'", "auth disable")
                        .forEach(line -> t.ctl(line + asRoot));
                t.ctl("del /script/a --prev-kv");
            })).contains("Authentication Enabled", "Roles: root", "permission denied", "user name is empty",
                    "Authentication Disabled", "/script/a\none");
        } finally {
            both.roster().ctl("auth disable" + admin(both.roster()));
            both.roster().ctl("user delete root" + admin(both.roster()));
        }
    }

    @Test
    void membersAndTheirState() {
        String text = assertSame(t -> {
            Etcdctl.Printed members = t.ctl("member list");
            String id = t.name("id", members.find("^(\\w+),"));
            t.name("name", members.find("started, (\\S+),"));
            String peer = t.name("peer", members.find("(http://\\S+),"));
            t.name("number", Long.toUnsignedString(Long.parseUnsignedLong(id, 16)));
            t.mask("Member +<id> updated in cluster +\\w+", "Member <id> updated");
            t.mask("(\"(?:dbSize|dbSizeInUse|raftIndex|raftTerm|raftAppliedIndex)\":)[1-9]\\d*", "$1<n>");
            t.mask("(?m)(<address>, )\\d+$", "$1<hash>");
            t.mask("3\\.[46]\\.\\d+", "<version>");
            asAdmin(t, "member list -w json", "member add other --learner --peer-urls=" + peer,
                    "member update " + id + " --peer-urls=" + peer,
                    "member update 1 --peer-urls=" + peer, "member promote " + id, "member promote 1",
                    "member remove " + id,
                    "member remove 1", "move-leader " + id, "move-leader 1", "endpoint status --cluster -w json",
                    "endpoint health",
                    "endpoint hashkv", "endpoint hashkv --rev=9000000000", "alarm list", "alarm disarm", "defrag");
        });

        assertThat(text).contains("<id>, started, <name>, <peer>, http://<address>, false", "\"leader\":<number>",
                "is healthy", "<hash>",
                "Leadership transferred", "Finished defragmenting");
    }

    @Test
    void aSnapshotIsABackupForRosterAndNoDatabaseOfEtcd(@TempDir Path folder) throws Exception {
        String text = assertSame(t -> {
            t.mask("(etcd|roster)\\.db", "<file>");
            // A file of less than two pages is refused for its size, before anybody looks into it.
            asAdmin(t, "put snapshot-ballast " + "x".repeat(16_384));
            asAdmin(t, "snapshot save " + folder.resolve(t.side().name() + ".db"));
            asAdmin(t, "del snapshot-ballast");
        });
        Path saved = folder.resolve("roster.db");

        assertThat(text).contains("Snapshot saved");
        assertThat(inspect(saved)).contains("\"inBackup\"");
        assertThat(both.roster().ctl("snapshot status " + saved).err()).contains("invalid database");
        assertThat(both.roster().ctl("snapshot restore " + saved + " --data-dir=" + folder.resolve("data")).exit())
                .isNotZero();
        assertThat(both.roster().ctl("snapshot save " + folder.resolve("by-an-editor")).err())
                .contains("permission denied");
    }

    /** etcd does all of these; the reference says why Roster does not. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user add v3-short:secret                        | 12 to 200 characters
            role grant-permission v3-a write a              | grant readwrite
            member add other --peer-urls=http://127.0.0.1:1 | bin/roster members add NAME
            """)
    void refusesWithTheCure(String line, String cure) {
        assertThat(both.roster().ctl(line + admin(both.roster())).err()).contains("roster: ", cure);
    }

    private String assertSame(SideBySide.Script script) {
        return SideBySide.assertSame(etcd.side(), both.roster(), t -> {
            t.mask(Pattern.quote(admin(t.side())), " <as admin>");
            t.mask("took = \\S+", "took = <time>");
            script.play(t);
        });
    }

    private void asAdmin(Transcript t, String... lines) {
        for (String line : lines) {
            if (line.matches("(user|role) list")) {
                // Roster has those of other tests too.
                t.start(line + admin(t.side())).finish().out().lines().filter(name -> name.startsWith("v3-"))
                        .forEach(t::note);
            } else {
                t.ctl(line + admin(t.side()));
            }
        }
    }

    private String admin(Side side) {
        return side.equals(etcd.side()) ? AS_ROOT : " --user=admin:" + token;
    }

    private String inspect(Path backup) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest
                .newBuilder(both.process().address().resolve("/api/v1/cluster/backup/inspection"))
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofFile(backup)).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
