package dev.roster.cli.config;

import dev.roster.cli.command.Refused;

/** A file that is not a document. A check goes on with the other files. */
final class UnreadableFile extends Refused {
    private static final long serialVersionUID = 1L;

    private final transient Diagnostic diagnostic;

    UnreadableFile(String file, String message) {
        this(Diagnostic.of(file, Diagnostic.Severity.ERROR, message));
    }

    UnreadableFile(Diagnostic diagnostic) {
        super(diagnostic.toString());
        this.diagnostic = diagnostic;
    }

    Diagnostic diagnostic() {
        return diagnostic;
    }
}
