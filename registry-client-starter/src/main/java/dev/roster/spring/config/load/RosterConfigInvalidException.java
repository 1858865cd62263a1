package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigItem;

/** A configuration item cannot be turned into properties. */
public final class RosterConfigInvalidException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String SECRETS = ", has secrets that this application may not read";

    private final String description;
    private final String action;
    private final boolean secrets;

    /** Reports that the application may not read the secrets of an item. */
    RosterConfigInvalidException(ConfigItem item) {
        this(item, "Give the application a token that reads secrets");
    }

    /** Reports that the application may not read the secrets of an item, and what to do about it. */
    RosterConfigInvalidException(ConfigItem item, String action) {
        super(name(item) + SECRETS + ". " + action);
        this.description = name(item) + SECRETS + ".";
        this.action = action;
        this.secrets = true;
    }

    /** Keeps neither the cause nor the indented lines of its message, in which the parser quotes the document. */
    RosterConfigInvalidException(ConfigItem item, Throwable cause) {
        super(name(item) + ", is not valid " + item.format() + ": "
                + String.valueOf(cause.getMessage()).replaceAll("\n {4}.*", ""));
        this.description = String.valueOf(getMessage());
        this.action = "Publish a corrected version of the item, or roll it back to an earlier one.";
        this.secrets = false;
    }

    private static String name(ConfigItem item) {
        return "configuration '" + item.name() + "' of namespace '" + item.namespace() + "', version " + item.version();
    }

    boolean isAboutSecrets() {
        return secrets;
    }

    String description() {
        return description;
    }

    String action() {
        return action;
    }
}
