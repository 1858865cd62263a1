package dev.roster.server.boot;

/** Where the server's jar starts. This class alone is compiled for Java 17, so that it can tell an old Java which one is needed. */
public final class ServerMain {

    private static final int REQUIRED_JAVA = 25;

    private ServerMain() {}

    /** Runs {@link RosterServer}, or exits with 1 on a Java that is too old. */
    public static void main(String[] args) {
        int java = Runtime.version().feature();
        if (java < REQUIRED_JAVA) {
            System.err.println("The Roster server needs Java " + REQUIRED_JAVA + " or newer, but this is Java " + java
                    + " (" + System.getProperty("java.home") + ").");
            System.exit(1);
        }
        RosterServer.main(args);
    }
}
