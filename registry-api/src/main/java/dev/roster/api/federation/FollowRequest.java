package dev.roster.api.federation;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replication request from one data center to another that it follows.
 *
 * @param follower name of the data center that asks; required
 * @param services namespaces whose instances are wanted, at most 100; null means none
 * @param configs namespaces whose items are wanted, at most 100; null means none
 * @param position that of the previous response; null asks for a snapshot
 * @param lag how far behind the follower is, null if it does not know yet
 */
public record FollowRequest(@Nullable String follower, @Nullable List<String> services, @Nullable List<String> configs,
        @Nullable FollowPosition position, @Nullable Duration lag) {}
