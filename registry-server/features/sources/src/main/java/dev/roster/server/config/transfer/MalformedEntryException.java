package dev.roster.server.config.transfer;

/** One entry of an archive cannot be read; the others can. */
public final class MalformedEntryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ImportError flaw;

    MalformedEntryException(ImportError flaw) {
        super(flaw.problem() + ", expected " + flaw.expected());
        this.flaw = flaw;
    }

    /** Returns what is wrong with it. */
    ImportError flaw() {
        return flaw;
    }
}
