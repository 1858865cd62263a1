package dev.roster.server.settings;

import dev.roster.server.identity.GroupRule;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * People whom an identity provider knows (OpenID Connect).
 *
 * @param issuer What the provider calls itself in its tokens, which is also where it is asked for its keys. Without, there is none.
 * @param audience For whom tokens have to be (claim {@code aud}); one of them is enough.
 * @param name What the provider is called in Roster: {@code eve} of the provider {@code sso} is {@code eve@sso}.
 * @param nameClaim Claim with the name of the person. It must be one that people cannot choose.
 * @param groups Which groups of Roster those of the provider are, each as {@code THEIRS=OURS}; others do not count then. Without, they
 *     are those of the same name.
 * @param groupsClaim Claim with the groups that the person is in.
 * @param keysUri Where the keys are, when they are not where the provider says, or it does not say it.
 * @param sslBundle SSL bundle that says whom members trust at these addresses; by default whom the JDK trusts.
 */
@ConfigurationProperties("roster.security.oidc")
public record OidcProperties(@Nullable URI issuer, @DefaultValue List<String> audience,
        @DefaultValue("sso") String name, @DefaultValue("preferred_username") String nameClaim,
        @DefaultValue("groups") String groupsClaim, @DefaultValue List<GroupRule> groups, @Nullable URI keysUri,
        @Nullable String sslBundle) {

    public OidcProperties {
        audience = List.copyOf(audience);
        groups = List.copyOf(groups);
    }
}
