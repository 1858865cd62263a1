package dev.roster.api.deletion;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a destructive action removes, and what is known to depend on it.
 *
 * @param name what {@code confirm} has to name
 * @param removes what goes, such as {@code item orders} or {@code 3 tokens}
 * @param instances the running instances that depend on it
 * @param tokens the recently used tokens that depend on it
 * @param reason why it needs a confirmation even without dependents, otherwise null
 * @param restorableUntil until when it could be brought back, null if it cannot
 */
public record Deletion(String name, List<String> removes, List<String> instances, List<DependentToken> tokens,
        @Nullable String reason, @Nullable Instant restorableUntil) {
    private static final int MAX_NAMED = 10;

    public Deletion {
        removes = List.copyOf(removes);
        instances = List.copyOf(instances);
        tokens = List.copyOf(tokens);
    }

    /** Returns it with the end of its restorable time. */
    public Deletion withRestorableUntil(Instant until) {
        return new Deletion(name, removes, instances, tokens, reason, until);
    }

    /** Returns whether it waits for a confirmation. */
    public boolean needsConfirmation() {
        return reason != null || !instances.isEmpty() || !tokens.isEmpty();
    }

    /** Returns why it waits for a confirmation, in English; empty if it does not. */
    public String describeDependents() {
        return Stream.of(reason, some("running instance", instances),
                some("recently used token", tokens.stream().map(DependentToken::describe).toList()))
                .filter(Objects::nonNull).collect(Collectors.joining("; "));
    }

    private static @Nullable String some(String what, List<String> all) {
        return all.isEmpty()
                ? null
                : all.size() + " " + what + (all.size() == 1 ? " depends" : "s depend") + " on it: "
                        + all.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                        + (all.size() > MAX_NAMED ? ", and others" : "");
    }
}
