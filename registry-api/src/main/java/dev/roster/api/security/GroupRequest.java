package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates or updates a group.
 *
 * @param role its members' global role; null keeps the current one, which is {@link Role#NONE} for a new group
 * @param members all members, at most 300; null keeps the current ones
 * @param revision the expected revision of the group, 0 if there was none; it is not replaced if that differs. Null
 *     replaces it unconditionally
 * @param secrets whether its members may read the configuration secrets of all namespaces; if both this and the
 *     namespaces are null, the current right is kept, which is none for a new group
 * @param secretNamespaces of which namespaces they may read them, if not of all
 */
public record GroupRequest(@Nullable Role role, @Nullable List<String> members, @Nullable Long revision,
        @Nullable Boolean secrets, @Nullable List<String> secretNamespaces) {

    /** Creates a request that leaves the right to read secrets unchanged. */
    public GroupRequest(@Nullable Role role, @Nullable List<String> members, @Nullable Long revision) {
        this(role, members, revision, null, null);
    }
}
