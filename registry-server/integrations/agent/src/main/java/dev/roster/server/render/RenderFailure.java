package dev.roster.server.render;

import dev.roster.server.render.FileReport.Outcome;

/** A failed attempt. Its message is safe to log; its detail may quote the content and is as private as the file. */
final class RenderFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;
    private final String detail;

    RenderFailure(Outcome outcome, String message) {
        this(outcome, message, "");
    }

    RenderFailure(Outcome outcome, String message, String detail) {
        super(message, null, false, false);
        this.outcome = outcome;
        this.detail = detail;
    }

    Outcome outcome() {
        return outcome;
    }

    String detail() {
        return detail;
    }
}
