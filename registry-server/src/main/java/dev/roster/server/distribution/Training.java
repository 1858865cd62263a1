package dev.roster.server.distribution;

/** What the server does while its AOT cache is recorded. */
enum Training {
    /** One member and one request of each kind. It costs about three starts, and halves every later one. */
    QUICK(1, "one member"),

    /** Three members with mutual TLS under load. It also shortens the warm-up. */
    CLUSTER(3, "a cluster");

    final int members;
    final String subject;

    Training(int members, String subject) {
        this.members = members;
        this.subject = subject;
    }
}
