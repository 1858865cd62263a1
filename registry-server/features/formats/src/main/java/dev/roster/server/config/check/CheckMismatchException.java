package dev.roster.server.config.check;

/** A schema or property metadata was changed concurrently. Nothing was changed. */
public final class CheckMismatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String what;
    private final long currentNumber;

    CheckMismatchException(String what, long currentNumber) {
        super(what + " has number " + currentNumber);
        this.what = what;
        this.currentNumber = currentNumber;
    }

    /** Returns a human-readable name of what was changed. */
    public String what() {
        return what;
    }

    /** Returns its current version number, 0 if it does not exist. */
    public long currentNumber() {
        return currentNumber;
    }
}
