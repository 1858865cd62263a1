package dev.roster.api.security;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A person's account at an identity provider, or a local user.
 *
 * @param name the current name, such as {@code eve@sso}
 * @param issuer who vouches for the subject; null for a local user, and for a name that has not signed in
 * @param subject the provider's stable id; null if the issuer is
 * @param formerNames earlier names, which still denote this account
 * @param emails the verified addresses that the provider has sent
 * @param createdAt the first sign-in that was recorded; null if the issuer is
 * @param leftAt when the directory was found to have removed or disabled it, otherwise null
 * @param block the block that keeps it out, which may name another account of the person; otherwise null
 * @param samePerson the other accounts that count as the same person; null in lists
 * @param laterHolders the accounts of other people to whom the provider has given this name since; null in lists
 */
public record Account(String name, @Nullable String issuer, @Nullable String subject, List<String> formerNames,
        List<String> emails, @Nullable Instant createdAt, @Nullable Instant leftAt, @Nullable Block block,
        @Nullable List<String> samePerson, @Nullable List<String> laterHolders) {

    /** Copies the lists. */
    public Account {
        formerNames = formerNames == null ? List.of() : List.copyOf(formerNames);
        emails = emails == null ? List.of() : List.copyOf(emails);
        samePerson = samePerson == null ? null : List.copyOf(samePerson);
        laterHolders = laterHolders == null ? null : List.copyOf(laterHolders);
    }
}
