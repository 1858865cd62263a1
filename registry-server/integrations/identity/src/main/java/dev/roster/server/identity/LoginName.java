package dev.roster.server.identity;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The forms of a name that a user has typed. They differ only in Active Directory, which accepts {@code eve},
 * {@code eve@example.org} and {@code EXAMPLE\eve}.
 *
 * @param principal the name for a bind
 * @param upn the user principal name
 * @param typed the name as typed, without {@code DOMAIN\}
 * @param account the account name
 */
record LoginName(String principal, String upn, String typed, String account) {

    static LoginName of(String name, @Nullable String domain) {
        if (domain == null || domain.isBlank()) {
            return new LoginName(name, name, name, name);
        }
        String suffix = '@' + domain.toLowerCase(Locale.ROOT);
        int backslash = name.indexOf('\\');
        if (backslash >= 0) {
            String account = name.substring(backslash + 1);
            return new LoginName(name, account + suffix, account, account);
        }
        String upn = name.contains("@") ? name : name + suffix;
        return new LoginName(upn, upn, name,
                upn.endsWith(suffix) ? upn.substring(0, upn.length() - suffix.length()) : name);
    }

    /** The first two are those of Spring Security's {@code ActiveDirectoryLdapAuthenticationProvider}. */
    Object[] filterArguments() {
        return new Object[]{upn, typed, account};
    }

    /** One user's UPN can be another's account name plus the domain. Active Directory then means the former. */
    boolean denotes(DirectoryConnection.Entry entry) {
        return principal.equals(upn)
                ? entry.values("userPrincipalName").stream().anyMatch(upn::equalsIgnoreCase)
                : entry.values("sAMAccountName").stream().anyMatch(account::equalsIgnoreCase);
    }
}
