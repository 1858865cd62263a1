package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of {@code etcdctl} for leases, and for the locks and elections that it builds from them. */
@BesideEtcd
@Tag("compat")
class EtcdctlLeasesIT {

    @Test
    void grantsKeepsAndRevokesALease(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("remaining\\((5\\d\\d|600)s\\)", "remaining(<most>)");
            String lease = grant(t, 600);
            t.ctl("put leased/a 1 --lease=" + lease);
            t.ctl("put leased/a 2 --ignore-lease");
            t.ctl("put leased/b 1 --lease=" + lease);
            t.ctl("put leased/b detached");
            t.ctl("lease timetolive --keys " + lease);
            t.ctl("lease keep-alive --once " + lease);
            assertThat(t.side().ctl("lease list").out()).contains(lease);
            t.note(t.start("lease keep-alive " + lease).awaitOutput("keepalived").stop());

            t.ctl("lease revoke " + lease);
            t.ctl("get leased/ --prefix");
            t.ctl("lease revoke " + lease);
            t.ctl("lease timetolive " + lease);
            t.ctl("lease keep-alive --once " + lease);
            t.ctl("lease keep-alive " + lease);
            assertThat(t.side().ctl("lease list").out()).startsWith("found").doesNotContain(lease);
        })).contains("attached keys([leased/a])", "already expired", "expired or revoked");
    }

    @Test
    void boundsTheTimeToLive(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.side().ctl("lease revoke " + grant(t, 0));
            t.ctl("lease revoke " + grant(t, 30 * 24 * 3600));
            t.ctl("lease grant 9000000001");
        })).contains("TTL(2s)", "too large lease TTL");
    }

    @Test
    void deletesTheKeysOfALeaseThatRunsOut(SideBySide both) {
        assertThat(both.assertSame(t -> {
            String lease = grant(t, 4);
            String from = t.ctl("put expiring soon -w json --lease=" + lease).find("\"revision\":(\\d+)");
            t.mask("--rev=\\d+", "--rev=<n>");
            t.note(t.start("watch expiring --rev=" + from).awaitOutput("DELETE\nexpiring\n\n").stop());
            t.ctl("lease timetolive " + lease);
        })).contains("already expired");
    }

    @Test
    void handsALockToWhoWaitsForIt(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("door/\\p{XDigit}+", "door/<lease>");
            Etcdctl holder = t.start("lock door --ttl=60").awaitOutput("door/");
            Etcdctl waiter = t.start("lock door --ttl=60 -- sh -c 'echo inside with $ETCD_LOCK_KEY'");
            awaitTwoKeys(t, "door/");
            assertThat(waiter.soFar()).isEmpty();

            t.note(holder.stop());
            t.note(waiter.finish());
            t.ctl("get door/ --prefix");
        })).contains("inside with door/<lease>");
    }

    @Test
    void electsTheNextCandidateWhenTheLeaderResigns(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("chair/\\p{XDigit}+", "chair/<lease>");
            Etcdctl first = t.start("elect chair first").awaitOutput("first");
            Etcdctl observer = t.start("elect --listen chair").awaitOutput("first");
            Etcdctl second = t.start("elect chair second");
            awaitTwoKeys(t, "chair/");
            assertThat(second.soFar()).isEmpty();

            t.note(first.stop());
            t.note(observer.awaitOutput("second").stop());
            t.note(second.awaitOutput("second").stop());
            t.ctl("get chair/ --prefix");
        })).contains("chair/<lease>\nfirst\nchair/<lease>\nsecond\n");
    }

    private static String grant(Transcript t, long seconds) {
        return t.name("lease", t.ctl("lease grant " + seconds).find("lease (\\p{XDigit}+) granted"));
    }

    private static void awaitTwoKeys(Transcript t, String prefix) {
        await("the second in line").atMost(Side.PATIENCE)
                .until(() -> t.side().ctl("get --prefix -w json " + prefix).out().contains("\"count\":2"));
    }
}
