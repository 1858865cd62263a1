package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The load tests of {@code etcdctl}. They take over a minute and need a quiet machine: {@code -Droster.etcd.checks=true}. */
@BesideEtcd
@EnabledIfSystemProperty(named = "roster.etcd.checks", matches = "true")
@Tag("long")
class EtcdctlChecksIT {

    @Test
    void passesTheCheckOfPerformance(SideBySide both) {
        assertThat(both.assertSame(t -> check(t, "check perf --auto-compact"))).contains("\nPASS\n");
    }

    @Test
    void passesTheCheckOfMemory(SideBySide both) {
        assertThat(both.assertSame(t -> check(t, "check datascale"))).contains("PASS: Approximate system memory used");
    }

    private static void check(Transcript t, String line) {
        t.mask("-?\\d[\\d.]*", "<n>");
        t.start(line).finish(Duration.ofMinutes(2)).toString().lines()
                .filter(printed -> printed.matches("(PASS|FAIL|Error|exit|Compacted).*")).forEach(t::note);
    }
}
