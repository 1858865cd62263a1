package dev.roster.server.boot;

import dev.roster.server.distribution.Assembly;
import dev.roster.server.distribution.JvmTuning;

/** The jar's entry point. Only this class is compiled for Java 17, so that an old JVM reports the version needed. */
public final class ServerMain {

    private static final int REQUIRED_JAVA = 25;

    private ServerMain() {}

    /** Runs {@link RosterServer}, and exits with 1 if its start fails or Java is too old. */
    public static void main(String[] args) {
        int java = Runtime.version().feature();
        if (java < REQUIRED_JAVA) {
            System.err.println("The Roster server needs Java " + REQUIRED_JAVA + " or newer, but this is Java " + java
                    + " (" + System.getProperty("java.home") + ").");
            System.exit(1);
        }
        if (Assembly.isNamedBy(args)) {
            System.exit(Assembly.run(args));
        }
        // Commands and the agent end or idle too soon to gain from it.
        if (args.length == 0 || args[0].startsWith("-")) {
            JvmTuning.apply();
        }
        try {
            RosterServer.main(args);
        } catch (Throwable failure) {
            // A thread that the failed start left behind would keep the process alive, and no supervisor would restart
            // it.
            Thread main = Thread.currentThread();
            try {
                // Spring Boot's handler prints only what it has not logged yet.
                main.getUncaughtExceptionHandler().uncaughtException(main, failure);
            } finally {
                System.exit(1);
            }
        }
    }
}
