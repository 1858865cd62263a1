package dev.roster.cli.command;

/** How a command ended. Scripts rely on the numbers, which {@code docs/reference/commands.md} explains. */
public enum ExitCode {
    DONE(0), FAILED(1), USAGE(2), CONFLICT(3), IN_REVIEW(4), NOT_APPLIED(5), UNCONFIRMED(6);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
