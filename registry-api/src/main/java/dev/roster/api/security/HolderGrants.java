package dev.roster.api.security;

import java.time.Instant;
import java.util.List;

/**
 * A holder's grants in a namespace.
 *
 * @param holder who: {@code user:eve}, {@code group:payments} or {@code application:shop:orders}
 * @param namespace the namespace, or a pattern such as {@code pr-*}
 * @param grants the grants
 * @param grantedBy who last changed them
 * @param grantedAt when
 * @param revision store revision of that change
 */
public record HolderGrants(String holder, String namespace, List<Grant> grants, String grantedBy, Instant grantedAt,
        long revision) {
    public HolderGrants {
        grants = List.copyOf(grants);
    }
}
