package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which accounts count as one person. Stored in format 1. Immutable. */
public final class SamePersonRule {

    /** Limit (Security): Accounts that the same-person rule lists. */
    static final int MAX_LISTED = 2000;

    static final Key KEY = Key.of("security/same-person");
    private static final int FORMAT = 1;
    private static final SamePersonRule DEFAULT = new SamePersonRule(true, true, List.of());

    private final boolean byName;
    private final boolean byEmail;
    private final List<List<String>> people;
    private final Map<String, Integer> listOfName = new HashMap<>();

    /**
     * Creates a rule.
     *
     * @param people the accounts of one person each; between two listed accounts, only these lists decide
     * @throws InvalidArgumentException if a name is invalid or listed twice
     */
    public SamePersonRule(boolean byName, boolean byEmail, List<List<String>> people) {
        for (int list = 0; list < people.size(); list++) {
            List<String> names = people.get(list);
            if (names == null || names.isEmpty() || listOfName.size() + names.size() > MAX_LISTED) {
                throw new InvalidArgumentException("people", "list " + (list + 1),
                        "lists that are not empty, with at most " + MAX_LISTED + " names in all");
            }
            for (String name : names) {
                if (listOfName.put(Account.fold(Account.checkName("people", name)), list) != null) {
                    throw new InvalidArgumentException("people", name, "each name only once");
                }
            }
        }
        this.byName = byName;
        this.byEmail = byEmail;
        this.people = people.stream().map(List::copyOf).toList();
    }

    /** Returns the rule in force. */
    public static SamePersonRule read(ReadView view) {
        return view.find(KEY).map(stored -> {
            ValueReader reader = new ValueReader(stored.value(), FORMAT);
            var rule = new SamePersonRule(reader.flag("byName"), reader.flag("byEmail"),
                    IntStream.range(0, reader.count("people")).mapToObj(_ -> reader.texts("names")).toList());
            reader.end();
            return rule;
        }).orElse(DEFAULT);
    }

    PutKey put() {
        ValueWriter writer = new ValueWriter(FORMAT).flag(byName).flag(byEmail).count(people.size());
        people.forEach(writer::texts);
        return new PutKey(KEY, writer.toValue()).withoutPrevious();
    }

    public boolean byName() {
        return byName;
    }

    public boolean byEmail() {
        return byEmail;
    }

    public List<List<String>> people() {
        return people;
    }

    /**
     * Returns whether two caller names count as one person. A name that has passed to another account through a change of the
     * issuer still counts as that of its earlier holder too.
     */
    public boolean matches(ReadView view, String one, String other) {
        Account first = Account.named(view, one);
        Account second = Account.named(view, other);
        return first.hasName(other) || second.hasName(one) || matches(first, second);
    }

    boolean matches(Account one, Account other) {
        if (one.id().equals(other.id())
                || (!hasOneIssuer(one, other) && overlap(callerNames(one), callerNames(other)))) {
            return true;
        }
        if (!lists(one).isEmpty() && !lists(other).isEmpty()) {
            return overlap(lists(one), lists(other));
        }
        // An issuer that gives two ids to one name says that these are two people.
        return hasOneIssuer(one, other)
                ? byEmail && overlap(one.emails(), other.emails())
                : one.hasSubjectOf(other) || overlap(traits(one, other), traits(other, one));
    }

    /** Returns keys for an index: two accounts that match share at least one. */
    List<Object> indexKeys(Account account) {
        Origin origin = account.origin();
        List<String> subject = origin == null ? List.of() : List.of(origin.subject());
        return Stream.of(List.of(account.id()), subject, callerNames(account), lists(account),
                account.emails(), plainNames(account.names()), plainNames(listedWith(account)))
                .<Object>flatMap(List::stream).toList();
    }

    private static boolean hasOneIssuer(Account one, Account other) {
        Origin first = one.origin();
        Origin second = other.origin();
        return first != null && second != null && first.issuer().equals(second.issuer());
    }

    private static List<String> callerNames(Account account) {
        return account.names().stream().map(Account::fold).toList();
    }

    private List<Integer> lists(Account account) {
        return callerNames(account).stream().flatMap(name -> Stream.ofNullable(listOfName.get(name))).toList();
    }

    private List<String> listedWith(Account account) {
        return lists(account).stream().flatMap(list -> people.get(list).stream()).toList();
    }

    /**
     * Returns what an account is compared by with one of another issuer. Names are compared with addresses too, because many
     * providers use the address as the name.
     */
    private List<String> traits(Account account, Account other) {
        List<String> traits = new ArrayList<>(byEmail ? account.emails() : List.of());
        if (byName) {
            String provider = PersonNames.provider(other.name());
            // When a provider is replaced, a former name there may be another person's current one.
            traits.addAll(plainNames(
                    provider.equals(PersonNames.provider(account.name())) ? List.of(account.name()) : account.names()));
            // A list also holds for a provider that was added or renamed after it was written.
            List<String> listed = listedWith(account);
            if (listed.stream().map(PersonNames::provider).noneMatch(provider::equals)) {
                traits.addAll(plainNames(listed));
            }
        }
        return traits;
    }

    private static List<String> plainNames(List<String> callerNames) {
        return callerNames.stream()
                .map(name -> PersonNames.withoutSuffix(PersonNames.withoutProvider(Account.fold(name)))).toList();
    }

    private static boolean overlap(List<?> some, List<?> others) {
        return !Collections.disjoint(some, others);
    }

    @Override
    public String toString() {
        return "by name " + byName + ", by email " + byEmail + ", people " + people;
    }
}
