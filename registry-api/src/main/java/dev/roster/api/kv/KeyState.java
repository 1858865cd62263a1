package dev.roster.api.kv;

import java.util.List;

/**
 * The keys of one target of a watch.
 *
 * @param target what was asked for
 * @param items the keys that exist, in their order
 */
public record KeyState(KeyTarget target, List<KeyEntry> items) {
    public KeyState {
        items = List.copyOf(items);
    }
}
