package dev.roster.spring.lane;

import org.jspecify.annotations.Nullable;

/** The lane of the request that the current thread is working for. */
public final class Lane {
    /** The key of the mark in W3C baggage, and in Reactor's context. */
    public static final String KEY = "roster-lane";

    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    private Lane() {}

    /** Returns the name of the lane, null for a request without a mark. */
    public static @Nullable String current() {
        return CURRENT.get();
    }
}
