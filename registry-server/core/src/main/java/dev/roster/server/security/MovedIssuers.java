package dev.roster.server.security;

import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * OpenID providers that have got another address and kept their ids. Their accounts stay stored under the first issuer.
 * Stored in format 1, which earlier releases ignore.
 */
final class MovedIssuers {

    private static final String PREFIX = "security/moved-issuer/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int FORMAT = 1;

    /** Two providers that count their users have such ids in common by chance. */
    private static final Pattern SERIAL_NUMBER = Pattern.compile("\\d{1,9}");

    private MovedIssuers() {}

    /**
     * Returns the origin under which a user's account is stored. A move shows when a user of a new issuer has a name and an
     * id of an earlier one.
     */
    static Origin resolve(ReadView view, Origin seen, String callerName) {
        // Only a directory has logins, and its ids do not depend on its address.
        if (seen.login() != null) {
            return seen;
        }
        return view.find(key(seen.issuer()))
                .map(stored -> at(new ValueReader(stored.value(), FORMAT).text("issuer"), seen))
                .or(() -> StoredAccounts.findByName(view, callerName).map(Account::origin)
                        .map(holder -> at(holder.issuer(), seen)).filter(earlier -> hasMoved(view, earlier, seen)))
                .orElse(seen);
    }

    private static boolean hasMoved(ReadView view, Origin earlier, Origin seen) {
        return !earlier.issuer().equals(seen.issuer()) && !SERIAL_NUMBER.matcher(seen.subject()).matches()
                && view.find(key(earlier.issuer())).isEmpty()
                && StoredAccounts.find(view, Account.id(earlier)).isPresent();
    }

    /** Returns the record of a move that {@link #resolve} has found, unless it is stored. */
    static Optional<PutKey> unstored(ReadView view, @Nullable Origin seen, @Nullable Origin resolved) {
        return seen == null || resolved == null || seen.issuer().equals(resolved.issuer())
                || view.find(key(seen.issuer())).isPresent()
                        ? Optional.empty()
                        : Optional.of(new PutKey(key(seen.issuer()),
                                new ValueWriter(FORMAT).text(resolved.issuer()).toValue()).withoutPrevious());
    }

    private static Origin at(String issuer, Origin seen) {
        return new Origin(issuer, seen.subject(), seen.emails(), null);
    }

    private static Key key(String issuer) {
        return Key.of(PREFIX + issuer);
    }
}
