package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every command of {@code ETCDCTL_API=2 etcdctl}. */
@BesideEtcd
@Tag("compat")
class EtcdctlV2IT {

    private final SideBySide both;
    private final long index;
    private final String token;

    EtcdctlV2IT(SideBySide both) {
        this.both = both;
        this.index = V2Pair.alignIndexes(both);
        this.token = both.process().issueToken(Role.ADMIN);
    }

    @Test
    void writesAndReadsKeys() {
        assertThat(same("""
                set /keys/a 1
                set /keys/a 2 --swap-with-value 1
                set /keys/a 3 --swap-with-value 1 --swap-with-index 1
                set /keys/a 3 --swap-with-index %d
                -o extended set '/keys/ü b' '<x> & y' --ttl 1999
                -o json get '/keys/ü b'
                get --quorum /keys/a
                get /keys
                get /keys/none/below
                mk /keys/a 1
                mk /keys/c 1
                -o json mk --in-order /keys/queue 1
                update /keys/none 1
                -o extended update /keys/c 2 --ttl 1999
                rm /keys/c --with-value 1
                rm /keys/c --with-value 2
                rm /keys/a --with-index 1
                rm /keys/a
                rm /keys
                rm --recursive /keys
                """.formatted(index + 2))).contains("101: Compare failed ([1 != 2]", "PrevNode.Value: 3");
    }

    @Test
    void makesAndListsDirectories() {
        assertThat(same("""
                mkdir /dirs/a/b
                mkdir /dirs/a
                setdir /dirs/c --ttl 1999
                setdir /dirs/c
                updatedir /dirs/a --ttl 1999
                updatedir /dirs/none
                set /dirs/a/file 1
                set /dirs/a/file/below 1
                set /dirs/_hidden 1
                ls --sort /dirs
                ls --sort --recursive -p --quorum /dirs
                -o json ls --sort --recursive /dirs
                rmdir /dirs/a
                rmdir /dirs/a/b
                rm --dir /dirs/c
                rm --recursive /
                rm --recursive /dirs
                """)).contains("/dirs/a/\n/dirs/a/b/\n/dirs/a/file\n/dirs/c/\n", "108: Directory not empty");
    }

    @Test
    void watches() {
        assertThat(both.assertSame(t -> {
            String after = " --after-index " + index;
            Etcdctl once = t.start2("watch /watched/b" + after);
            // With options before the key, this etcdctl ignores those behind it.
            Etcdctl forever = t.start2("watch --forever --recursive" + after + " /watched");
            // After an option, this etcdctl takes the last word for the key.
            Etcdctl executing = t.start2(
                    "exec-watch" + after + " -- sh -c 'env | grep ^ETCD_WATCH | sort' /watched/a");
            t.ctl2("set /watched/a first");
            t.ctl2("set /watched/b second --ttl 1");
            t.note(once.finish());
            t.note(forever.awaitOutput("[expire] /watched/b\n").stop().out().strip());
            t.note(executing.awaitOutput("VALUE=first\n").stop().out());
        })).contains("[set] /watched/a\nfirst\n[set] /watched/b\nsecond\n");
    }

    @Test
    void showsMembers() {
        assertThat(both.assertSame(t -> {
            t.mask("name=\\S+", "name=<name>");
            Etcdctl.Printed list = t.ctl2("member list");
            String id = t.name("id", list.find("(\\w+):"));
            String peer = t.name("peer", list.find("peerURLs=(\\S+)"));
            t.ctl2("cluster-health");
            admin(t, "member add other " + peer);
            admin(t, "member update " + id + " " + peer);
            admin(t, "member update 123 " + peer);
            admin(t, "member remove 123");
        })).contains("isLeader=true", "cluster is healthy", "peerURL exists", "Updated member");
    }

    @Test
    void administersUsersAndRolesAndGoesByThem() {
        try (EtcdProcess own = EtcdProcess.start()) {
            own.side().ctl2("user add root:" + token);
            assertThat(own.side().ctl2("auth enable").exit()).isZero();

            assertThat(SideBySide.assertSame(own.side(), both.roster(), this::administer))
                    .contains("User: v2-app\nRoles:  v2-shop", "allowed\n\n",
                            "110: The request requires user authentication");
        }
    }

    private void administer(Transcript t) {
        """
                role add v2-shop
                role add v2-shop
                role grant v2-shop --path /shop/* --readwrite
                role grant v2-shop --path /shop/* --read
                role grant v2-shop --path /motto --read
                role get v2-shop
                role get root
                role get v2-none
                user add v2-app:first-long-password
                user grant v2-app --roles v2-shop
                user grant v2-app --roles v2-shop
                user get v2-app
                user get v2-none
                """.lines().forEach(line -> admin(t, line));
        for (String list : List.of("user list", "role list")) {
            t.note(t.side().ctl2(asAdmin(t.side()) + list).out().lines().filter(name -> name.startsWith("v2-"))
                    .toList());
        }
        t.note(t.start2(asAdmin(t.side()) + "user passwd v2-app").type("second-long-password\n").finish());
        String app = "-u v2-app:second-long-password ";
        List.of("set /shop/a allowed", "ls /shop/", "set /motto x", "get /other", "user list")
                .forEach(line -> t.ctl2(app + line));
        admin(t, "role revoke v2-shop --path /shop/* --write");
        t.ctl2(app + "rm /shop/a");
        """
                user revoke v2-app --roles v2-shop
                user revoke v2-app --roles v2-shop
                user remove v2-app
                user remove v2-app
                role remove v2-shop
                role remove v2-shop
                role remove root
                """.lines().forEach(line -> admin(t, line));
    }

    @Test
    void deniesAnonymousClientsWhileAuthenticationIsEnabled() {
        try {
            assertThat(ofRoster("auth enable")).contains("Authentication Enabled");
            assertThat(both.roster().ctl2("ls /").err()).contains("requires user authentication");
        } finally {
            assertThat(ofRoster("auth disable")).contains("Authentication Disabled");
        }
        assertThat(both.roster().ctl2("ls /").exit()).isZero();
    }

    @Test
    void saysWhyItRefusesWhatIsASettingOrCannotBeGranted() {
        assertThat(ofRoster("member add other " + both.etcd().endpoint())).contains("bin/roster members add", "exit 1");
        ofRoster("role add v2-blind");
        assertThat(ofRoster("role grant v2-blind --path /a --write")).contains("includes read permission", "exit 1");
        assertThat(ofRoster("role remove v2-blind")).doesNotContain("exit");
    }

    /** {@code backup} copies the files of an etcd, and asks no server. */
    @Test
    void hasALineForEveryCommandThatAsksAServer() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/roster/system/etcd/EtcdctlV2IT.java"));

        assertThat(commandsOf("")).contains("set", "role grant").filteredOn(command -> !command.equals("backup"))
                .filteredOn(command -> !Pattern.compile("(?m)(^ +|\")" + command + "[ \"]").matcher(source).find())
                .isEmpty();
    }

    private List<String> commandsOf(String group) {
        String help = both.roster().ctl2(group + " --help").out();
        return help.contains("COMMANDS:")
                ? Pattern.compile("(?m)^ +([a-z][a-z-]*) {2}").matcher(help).results()
                        .flatMap(found -> commandsOf(group + " " + found.group(1)).stream()).toList()
                : List.of(group.strip());
    }

    private String same(String lines) {
        return both.assertSame(t -> {
            t.mask("(TTL: |\"ttl\":)19\\d\\d", "$1<ttl>");
            t.mask("\"expiration\":\"[^\"]+\"", "<expiration>");
            lines.lines().forEach(t::ctl2);
        });
    }

    private void admin(Transcript t, String line) {
        t.mask(Pattern.quote(asAdmin(t.side())), "");
        t.ctl2(asAdmin(t.side()) + line);
    }

    private String ofRoster(String line) {
        return both.roster().ctl2(asAdmin(both.roster()) + line).toString();
    }

    private String asAdmin(Side side) {
        return "-u " + (side.equals(both.roster()) ? "admin:" : "root:") + token + " ";
    }
}
