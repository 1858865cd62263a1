package dev.roster.api.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an instance can start with if the current versions fail. Items are named {@code namespace/item}.
 *
 * @param running the newest other versions that an instance has run together; empty if there are none, or none are needed
 * @param started the newest versions that an instance has started with, which may be the current ones; empty if there are none
 * @param failure why this build has just failed to start with the current versions; null if it has not
 * @param absent those of the denied items that are known not to exist
 */
public record StartAdvice(Map<String, Long> running, Map<String, Long> started, @Nullable StartFailure failure,
        List<String> absent) {

    public static final StartAdvice NONE = new StartAdvice(Map.of(), Map.of(), null, List.of());
}
