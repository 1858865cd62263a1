package dev.roster.server.config.check;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What is known of the clients that read an item.
 *
 * @param applications those whose clients report that they read it
 * @param sample whether only some of these clients were seen
 * @param areAll whether it has no other clients, such as those of other protocols; may block
 * @param leftovers finds out whether a property belongs to a client that the starter replaces
 */
public record ItemReaders(List<String> applications, boolean sample, BooleanSupplier areAll,
        Function<String, Optional<Leftover>> leftovers) {

    /**
     * A property of a client that the starter replaces.
     *
     * @param client the name of its product
     * @param replacement what to use instead, in words
     * @param showsClient whether an application that declares a given property still has that client
     */
    public record Leftover(String client, String replacement, Predicate<String> showsClient) {}
}
