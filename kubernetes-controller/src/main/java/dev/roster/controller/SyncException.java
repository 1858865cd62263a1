package dev.roster.controller;

import java.util.Collection;
import java.util.stream.Collectors;

/** A problem that a user has to fix. It is reported, and the work is retried. */
final class SyncException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SyncException(String message) {
        super(message);
    }

    static void throwIfAny(Collection<String> problems) {
        if (!problems.isEmpty()) {
            throw new SyncException(problems.stream().distinct().sorted().limit(3).collect(Collectors.joining("; ")));
        }
    }
}
