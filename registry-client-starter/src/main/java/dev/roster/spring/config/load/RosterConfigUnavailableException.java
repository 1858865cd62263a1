package dev.roster.spring.config.load;

import dev.roster.spring.config.ItemName;
import org.jspecify.annotations.Nullable;

/** Configuration is required, Roster does not provide it, and there is no last good copy. */
public final class RosterConfigUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String item;
    private final @Nullable String grant;

    /**
     * Creates the exception.
     *
     * @param grant how to allow reading the item, null unless access to it is denied
     */
    RosterConfigUnavailableException(ItemName item, @Nullable Throwable cause, @Nullable String grant) {
        super(item + " is not known" + (cause == null ? "" : ": " + cause.getMessage()), cause);
        this.item = item.name();
        this.grant = grant;
    }

    @Nullable
    String grant() {
        return grant;
    }

    String item() {
        return item;
    }
}
