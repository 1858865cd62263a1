package dev.roster.system;

/** Ends the processes that tests have started. */
public final class Processes {

    private Processes() {}

    /** Kills a process and waits for it to exit. It may have exited long ago. */
    public static void kill(Process process) {
        // Process.onExit waits for whichever process has the pid now, and a long test sees pids being reused.
        if (process.destroyForcibly().isAlive()) {
            process.onExit().join();
        }
    }
}
