package dev.roster.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;

/** Partial failures of a running server. Each lasts until its result is closed. */
public final class MemberFaults {

    private MemberFaults() {}

    /** {@code strace} stands in for the disk: it delays syncs, and unlike a real hang, no other operation. */
    public static AutoCloseable delaySyncs(RosterProcess member, String time) throws IOException {
        Process strace = new ProcessBuilder(Tools.require("strace").toString(), "-f", "-qq", "-o", "/dev/null", "-e",
                "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_enter=" + time, "-p",
                Long.toString(member.pid())).inheritIO().start();
        return () -> {
            strace.destroy();
            strace.waitFor();
        };
    }

    /** Sends the server's output through another process, for {@link #blockOutput}. */
    public static RosterProcessBuilder withOutputReader(RosterProcessBuilder member) {
        return member.wrappedBy("bash", "-c", "exec \"$@\" > >(exec cat)", "bash");
    }

    /** Pauses the process that reads the server's output. */
    public static AutoCloseable blockOutput(RosterProcess member) throws IOException {
        String reader = Long
                .toString(ProcessHandle.of(member.pid()).orElseThrow().children().findAny().orElseThrow().pid());
        run("kill", "-STOP", reader);
        return () -> run("kill", "-CONT", reader);
    }

    /** Adds a firewall rule that drops what is sent to the member port on loopback. Needs root. */
    public static AutoCloseable dropConnectionsTo(RosterProcess member) throws IOException {
        firewall("-I", member);
        return () -> firewall("-D", member);
    }

    private static void firewall(String action, RosterProcess member) throws IOException {
        run(Tools.require("iptables").toString(), "-w", action, "INPUT", "-i", "lo", "-p", "tcp", "--dport",
                Integer.toString(member.clusterPort()), "-j", "DROP");
    }

    private static void run(String... command) throws IOException {
        assertThat(new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue())
                .as(String.join(" ", command)).isZero();
    }
}
