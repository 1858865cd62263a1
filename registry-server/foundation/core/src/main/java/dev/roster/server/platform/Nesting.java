package dev.roster.server.platform;

/** The one limit on nesting for every reader of YAML and JSON. Parsers recurse, and some take quadratic time. */
public final class Nesting {

    /** Limit (Configuration): Levels of nesting in any YAML or JSON that the server reads. */
    public static final int MAX_DEPTH = 50;

    private Nesting() {}
}
