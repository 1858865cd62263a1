package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One etcd and one Roster; {@link BesideEtcd} hands them out. Roster's security is on, and clients without credentials have the
 * role editor.
 */
final class SideBySide implements AutoCloseable {

    private final EtcdProcess etcd;
    private final RosterProcess process;
    private final Side roster;

    /** What is done with each server. It runs for both at the same time. */
    @FunctionalInterface
    interface Script {

        void play(Transcript transcript) throws Exception;
    }

    private SideBySide(EtcdProcess etcd, RosterProcess process, Side roster) {
        this.etcd = etcd;
        this.process = process;
        this.roster = roster;
    }

    static SideBySide start() {
        Tools.require("etcd");
        Tools.require("etcdctl");
        int port = FreePorts.next();
        RosterProcess process = RosterProcess.builder().property("roster.protocol.enabled", "etcd")
                .property("roster.protocol.etcd.port", Integer.toString(port))
                .property("roster.protocol.anonymous-role", "editor").build().start();
        return new SideBySide(EtcdProcess.start(), process.awaitReady(), Side.at("roster", port));
    }

    Side etcd() {
        return etcd.side();
    }

    Side roster() {
        return roster;
    }

    /** Returns Roster's process, for its own API, its password and its log. */
    RosterProcess process() {
        return process;
    }

    /**
     * Plays a script on both, and fails with every step that differs.
     *
     * @return the transcript, to assert that the two have not just failed alike
     */
    String assertSame(Script script) {
        return assertSame(etcd(), roster, script);
    }

    /** Compares other servers than the shared ones, such as an etcd whose authentication is on. */
    static String assertSame(Side etcd, Side roster, Script script) {
        CompletableFuture<List<String>> ofEtcd = play(etcd, script);
        CompletableFuture<List<String>> ofRoster = play(roster, script);
        CompletableFuture.allOf(ofEtcd, ofRoster).join();
        List<String> expected = ofEtcd.join();
        List<String> actual = ofRoster.join();
        String differences = IntStream.range(0, Math.min(expected.size(), actual.size()))
                .filter(i -> !expected.get(i).equals(actual.get(i)))
                .mapToObj(i -> "\n--- etcd\n" + expected.get(i) + "--- Roster\n" + actual.get(i))
                .collect(Collectors.joining());
        assertThat(differences).withFailMessage(() -> "Roster differs from etcd:" + differences).isEmpty();
        assertThat(actual).hasSameSizeAs(expected);
        return String.join("", actual);
    }

    private static CompletableFuture<List<String>> play(Side side, Script script) {
        return CompletableFuture.supplyAsync(() -> {
            Transcript transcript = new Transcript(side);
            try (transcript) {
                script.play(transcript);
                return transcript.steps();
            } catch (Exception | AssertionError e) {
                // The edge of this thread: whatever it is, the test is told how far the script came.
                throw new AssertionError(side.name() + " fails with " + e + " after:\n" + transcript.steps().getLast(),
                        e);
            }
        }, Thread.ofPlatform().daemon().name(side.name())::start);
    }

    @Override
    public void close() {
        try (etcd) {
            process.close();
        }
    }
}
