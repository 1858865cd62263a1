package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of {@code etcdctl} that write, read and follow keys. */
@BesideEtcd
@Tag("compat")
class EtcdctlKeysIT {

    @Test
    void putsAndGets(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.ctl("get put/a -w json");
            t.ctl("put put/a one");
            t.ctl("put put/a 'zwei Wörter' --prev-kv -w json");
            t.ctl("put put/a --ignore-value --prev-kv");
            t.ctl("put put/empty ''");
            t.ctl("put put//../piped", "two\nlines\0");
            t.ctl("get put/a");
            t.ctl("get put/a --print-value-only --consistency=s");
            t.ctl("get put/ --prefix --hex");
            t.ctl("get put/ --prefix -w fields");
        })).contains("put/a\nzwei Wörter\n");
    }

    @Test
    void refusesPuts(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.ctl("put '' value");
            t.ctl("put refused --ignore-value");
            t.ctl("put refused value --ignore-lease");
            t.ctl("put refused value --lease=404");
            t.ctl("put refused", "x".repeat(1_600_000));
            t.ctl("get refused");
        })).contains("key is not provided", "key not found", "requested lease not found", "request is too large");
    }

    @Test
    void getsRangesSortedAndLimited(SideBySide both) {
        assertThat(both.assertSame(t -> {
            List.of("c 2", "a 9", "b 1", "c 5", "a 4", "a 3").forEach(pair -> t.ctl("put range/" + pair));
            t.ctl("get range/a range/c");
            t.ctl("get range/c range/a");
            t.ctl("get range/b --from-key --limit=2");
            t.ctl("get range/ --prefix --keys-only --limit=2 -w json");
            for (String target : List.of("KEY", "CREATE", "MODIFY", "VERSION", "VALUE")) {
                t.ctl("get range/ --prefix --sort-by=" + target);
                t.ctl("get range/ --prefix --limit=2 --order=DESCEND --sort-by=" + target);
            }
        })).contains("\"more\":true,\"count\":3");
    }

    @Test
    void deletes(SideBySide both) {
        assertThat(both.assertSame(t -> {
            List.of("a", "b", "c", "d", "e", "f").forEach(key -> t.ctl("put ~del/" + key + " " + key));
            t.ctl("del ~del/a");
            t.ctl("del ~del/a -w json");
            t.ctl("del ~del/a ~del/d --prev-kv -w json");
            t.ctl("del ~del/f --from-key");
            t.ctl("del ~del/ --prefix --prev-kv");
            t.ctl("del ''");
        })).contains("2\n~del/d\nd\n~del/e\ne\n");
    }

    @Test
    void runsTransactions(SideBySide both) {
        String create = """
                create("txn/a") = "0"

                put txn/a 1
                put txn/b 2
                get txn/ --prefix

                get txn/a

                """;
        assertThat(both.assertSame(t -> {
            t.ctl("txn -w json", create);
            t.ctl("txn", create);
            t.ctl("txn --interactive", """
                    value("txn/a") < "2"
                    version("txn/b") != "2"
                    mod("txn/b") = "%s"

                    del txn/ --prefix --prev-kv


                    """.formatted(t.side().ctl("get txn/b -w json").find("\"mod_revision\":(\\d+)")));
            t.ctl("txn", "\n\n\n");
            t.ctl("txn", "\nput txn/a 1\ndel txn/ --prefix\n\n\n");
            t.ctl("txn", "\n" + "get txn/a\n".repeat(128) + "\n\n");
            t.ctl("txn", "\n" + "get txn/a\n".repeat(129) + "\n\n");
        })).contains("SUCCESS", "FAILURE", "duplicate key given", "too many operations");
    }

    @Test
    void readsThePastUntilItIsCompacted(SideBySide both) {
        assertThat(both.assertSame(t -> {
            String first = put(t, "past first");
            String second = put(t, "past second");
            String third = put(t, "past third");
            t.ctl("get past --rev=" + first);
            t.ctl("compaction " + second);
            t.ctl("get past --rev=" + first);
            t.ctl("get past --rev=" + second);
            t.ctl("watch past --rev=" + first);
            t.ctl("compaction " + second);
            t.ctl("compaction " + third + " --physical");
            t.ctl("compaction 999999999");
            t.ctl("get past --rev=999999999");
        })).contains("past\nfirst\n", "has been compacted", "is a future revision");
    }

    @Test
    void watchesWhatHasHappenedAndWhatHappens(SideBySide both) {
        assertThat(both.assertSame(t -> {
            String from = " --rev=" + put(t, "watch/a first");
            List<Etcdctl> watches = List.of(t.start("watch watch/a" + from), t.start("watch watch/a watch/c" + from),
                    t.start("watch watch/ --prefix --prev-kv" + from));
            watches.forEach(watch -> watch.awaitOutput("first"));
            t.ctl("put watch/b second");
            t.ctl("put watch/c third");
            t.ctl("del watch/ --prefix");
            t.ctl("put watch/a last");
            watches.forEach(watch -> t.note(watch.awaitOutput("last\n").stop()));
        })).contains("DELETE\nwatch/c\nthird\n");
    }

    @Test
    void watchesInteractivelyAndRunsCommands(SideBySide both) {
        assertThat(both.assertSame(t -> {
            String from = " --rev=" + put(t, "told news");
            t.mask("progress notify: \\d+", "progress notify: <n>");
            t.note(t.start("watch --interactive").type("watch told" + from + "\n").awaitOutput("news")
                    .type("progress\n").awaitOutput("progress notify").stop());
            t.note(t.start("watch told" + from + " -- sh -c 'echo $ETCD_WATCH_EVENT_TYPE $ETCD_WATCH_VALUE done'")
                    .awaitOutput("done").stop());
        })).contains("\"PUT\" \"news\" done");
    }

    /** Each server is mirrored into the other. */
    @Test
    void mirrors(SideBySide both) {
        assertThat(both.assertSame(t -> {
            Side other = t.side().equals(both.etcd()) ? both.roster() : both.etcd();
            String from = other.ctl("put mirror/start '' -w json").find("\"revision\":(\\d+)");
            t.ctl("put source/a before");
            t.start("make-mirror --prefix=source/ --dest-prefix=mirror/ "
                    + t.name("other", other.endpoint().getAuthority()));
            try (Etcdctl mirrored = Etcdctl.start(other, 3, "watch mirror/ --prefix --rev=" + from)) {
                mirrored.awaitOutput("before");
                t.ctl("del source/a");
                t.ctl("put source/b after");
                t.note(mirrored.awaitOutput("after\n").stop());
            }
        })).contains("DELETE\nmirror/a\n");
    }

    /** Returns the revision of the put, which the transcript gives by what was put. */
    private static String put(Transcript t, String keyAndValue) {
        String revision = t.ctl("put " + keyAndValue + " -w json").find("\"revision\":(\\d+)");
        t.mask("(--rev=|compaction |compacted revision )" + revision + "\\b", "$1<" + keyAndValue + ">");
        return revision;
    }
}
