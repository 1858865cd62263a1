package dev.roster.server.security;

import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.List;
import java.util.Optional;

/** The keys and records of external accounts, in format 1. */
final class StoredAccounts {

    static final String NAMES = "security/account-name/";
    private static final String PREFIX = "security/account/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int FORMAT = 1;

    private StoredAccounts() {}

    static Key key(String id) {
        return Key.of(PREFIX + id);
    }

    /** Returns the key that binds a caller name to an account's id. */
    static Key nameKey(String name) {
        return Key.of(NAMES + Account.fold(name));
    }

    static Optional<Account> find(ReadView view, String id) {
        return view.find(key(id)).map(StoredAccounts::of);
    }

    static Optional<Account> findByName(ReadView view, String name) {
        return ExternalIdentity.isOfPerson(name)
                ? view.find(nameKey(name)).flatMap(binding -> bound(view, binding))
                : Optional.empty();
    }

    /** The binding of a deleted account stays until the name is used again. */
    static boolean isDeleted(ReadView view, String name) {
        return view.find(nameKey(name)).filter(binding -> bound(view, binding).isEmpty()).isPresent();
    }

    /**
     * Returns the other names of the deleted account whose last name is given, as far as they are still unused. The last name is
     * the one that was bound last.
     */
    static List<String> formerNamesOfDeleted(ReadView view, String name) {
        if (!isDeleted(view, name)) {
            return List.of();
        }
        KeyValue last = view.find(nameKey(name)).orElseThrow();
        List<KeyValue> others = view.read(KeyRange.prefix(NAMES), Integer.MAX_VALUE).keys().stream()
                .filter(binding -> binding.value().equals(last.value()) && !binding.key().equals(last.key())).toList();
        return others.stream().anyMatch(binding -> binding.modified().isAfter(last.modified()))
                ? List.of()
                : others.stream().map(binding -> binding.key().utf8().substring(NAMES.length())).toList();
    }

    static Optional<Account> bound(ReadView view, KeyValue binding) {
        return view.find(boundKey(binding)).map(StoredAccounts::of);
    }

    static Key boundKey(KeyValue binding) {
        return key(new ValueReader(binding.value(), FORMAT).text("account"));
    }

    static Account of(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        Account account = read(reader);
        reader.end();
        return account;
    }

    static PutKey put(Account account) {
        return new PutKey(key(account.id()), write(account, new ValueWriter(FORMAT)).toValue()).withoutPrevious();
    }

    /** Returns the operation that binds an account's current name. */
    static PutKey bind(Account account) {
        return bind(account.name(), account);
    }

    static PutKey bind(String name, Account account) {
        return new PutKey(nameKey(name), new ValueWriter(FORMAT).text(account.id()).toValue()).withoutPrevious();
    }

    static ValueWriter write(Account account, ValueWriter writer) {
        Origin origin = account.origin();
        writer.flag(origin != null);
        if (origin != null) {
            writer.text(origin.issuer()).text(origin.subject()).texts(origin.emails()).optionalText(origin.login());
        }
        return writer.texts(account.names()).instant(account.createdAt()).optionalInstant(account.leftAt());
    }

    static Account read(ValueReader reader) {
        Origin origin = reader.flag("origin")
                ? new Origin(reader.text("issuer"), reader.text("subject"), reader.texts("emails"),
                        reader.optionalText("login"))
                : null;
        return new Account(origin, reader.texts("names"), reader.instant("createdAt"),
                reader.optionalInstant("leftAt"));
    }
}
