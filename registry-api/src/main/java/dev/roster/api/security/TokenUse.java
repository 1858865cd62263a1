package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a token was used for.
 *
 * @param last when it was last presented, to the hour if it was presented to another member
 * @param address the IP address of that use
 * @param role the highest role that was needed, null if none was
 * @param everywhere whether it was used for something that belongs to no namespace, or in very many of them
 * @param namespaces in which it was used otherwise
 * @param mayMore whether it has more permissions than it has used, so that it can be narrowed
 */
public record TokenUse(Instant last, String address, @Nullable Role role, boolean everywhere, List<String> namespaces,
        boolean mayMore) {
    public TokenUse {
        namespaces = List.copyOf(namespaces);
    }
}
