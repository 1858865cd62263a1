package dev.roster.server.config.promotion;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.effective.Target;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The two sides of a promotion.
 *
 * @param from the source namespace
 * @param to the target namespace
 * @param application the application on both sides; null to compare all items, and no single properties
 */
public record Route(NamespaceName from, NamespaceName to, @Nullable Application application) {

    /** An application with its profiles on each side. */
    public record Application(Target source, Target target) {

        /**
         * Returns the target's item for one of the source's. An item of a profile that only the source has corresponds
         * to that of a profile that only the target has, or else to the item without a profile.
         */
        ItemName counterpart(ItemName item) {
            if (target.items().contains(item)) {
                return item;
            }
            List<String> theirs = only(target, source);
            List<String> ours = source.profiles().isEmpty() ? List.of("default") : only(source, target);
            for (String base : List.of(source.application(), SHARED.value())) {
                for (int i = 0; i < ours.size(); i++) {
                    if (item.value().equals(base + "-" + ours.get(i))) {
                        return new ItemName(
                                theirs.isEmpty() ? base : base + "-" + theirs.get(Math.min(i, theirs.size() - 1)));
                    }
                }
            }
            throw new IllegalArgumentException(item + " is not an item of " + source);
        }

        /** Returns the profiles that only the target has. */
        List<String> targetProfiles() {
            return only(target, source);
        }

        private static List<String> only(Target one, Target other) {
            return one.profiles().stream().filter(profile -> !other.profiles().contains(profile)).toList();
        }
    }

    /** The item that all applications load. */
    static final ItemName SHARED = new ItemName("application");

    /** Returns the items that the application loads, on both sides; none without an application. */
    List<ItemKey> applicationItems() {
        return application == null
                ? List.of()
                : Stream.concat(application.source().items().stream().map(this::source),
                        application.target().items().stream().map(this::target)).distinct().toList();
    }

    ItemKey source(ItemName item) {
        return new ItemKey(from, item);
    }

    ItemKey target(ItemName item) {
        return new ItemKey(to, item);
    }
}
