package dev.roster.server.config.check;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The flags of an item, for the ways of publishing that must not enable a disabled one by accident. */
public interface KilledFlags {

    /** For an item without flags. */
    KilledFlags NONE = new KilledFlags() {
        @Override
        public Map<String, Boolean> states(String content) {
            return Map.of();
        }

        @Override
        public String disable(String content, Collection<String> flags) {
            return content;
        }
    };

    static KilledFlags of(String item) {
        return DocumentChecks.kindOf(item).map(ItemKind::flags).orElse(NONE);
    }

    /** Returns whether each flag is enabled; nothing for a text that cannot be read. */
    Map<String, Boolean> states(String content);

    /** Returns a text with some of its flags disabled. */
    String disable(String content, Collection<String> flags);

    /** Returns the item whose flags apply where a set lacks them. */
    default Optional<String> sharedItem() {
        return Optional.empty();
    }

    /**
     * Returns the next text with some flags disabled. Those that it lacks are taken from the current one.
     *
     * @param next empty if the item would be deleted
     */
    default String keepDisabled(String current, String next, Collection<String> flags) {
        return next;
    }
}
