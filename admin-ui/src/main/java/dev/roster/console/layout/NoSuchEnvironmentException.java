package dev.roster.console.layout;

/** An address names an environment that does not exist. A form on its page would create it. */
public final class NoSuchEnvironmentException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String name;

    NoSuchEnvironmentException(String name) {
        super("no environment " + name, null, false, false);
        this.name = name;
    }

    public String name() {
        return name;
    }
}
