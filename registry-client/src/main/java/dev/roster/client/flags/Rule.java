package dev.roster.client.flags;

import org.jspecify.annotations.Nullable;

/** A compiled <a href="https://jsonlogic.com/operations.html">JsonLogic</a> expression. */
@FunctionalInterface
interface Rule {

    @Nullable
    Object apply(Evaluation evaluation);

    /** A literal. Operators look for these to do work once, at compile time. */
    record Constant(@Nullable Object value) implements Rule {
        @Override
        public @Nullable Object apply(Evaluation evaluation) {
            return value;
        }
    }
}
