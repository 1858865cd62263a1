package dev.roster.server.security;

import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps accounts and blocks when an earlier backup is restored, since the providers do not go back with it. Blocks keep
 * the rule that links their accounts.
 */
public final class KeptPeople implements BackupAmendment {

    private static final KeyRange NAMES = KeyRange.prefix(StoredAccounts.NAMES);

    @Override
    public boolean reads(Key key) {
        return StoredAccounts.ALL.contains(key) || NAMES.contains(key);
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        List<Operation> kept = new ArrayList<>();
        if (present.count(Block.ALL) > 0) {
            read(present, Block.ALL, KeyRange.of(SamePersonRule.KEY), StoredGrants.changes())
                    .forEach(stored -> kept.add(new PutKey(stored.key(), stored.value())));
        }
        read(present, StoredAccounts.ALL).map(StoredAccounts::of).flatMap(account -> keep(account, backup, present))
                .filter(put -> find(backup, put.key()).filter(stored -> stored.value().equals(put.value())).isEmpty())
                .forEach(kept::add);
        return kept;
    }

    /** A name that another cluster's backup has for another person stays theirs, and this account gets a suffix. */
    private static Stream<PutKey> keep(Account account, Map<Key, KeyValue> backup, ReadView present) {
        Origin origin = Objects.requireNonNull(account.origin());
        Account merged = find(backup, StoredAccounts.key(account.id())).map(StoredAccounts::of)
                .orElseGet(() -> new Account(origin, List.of(), account.createdAt(), null));
        List<PutKey> puts = new ArrayList<>();
        for (String name : account.names()) {
            boolean isTaken = find(backup, StoredAccounts.nameKey(name))
                    .filter(binding -> !isOwn(binding, present))
                    .flatMap(binding -> find(backup, StoredAccounts.boundKey(binding))).map(StoredAccounts::of)
                    .filter(holder -> holder.isOtherThan(origin)).isPresent();
            merged = merged.with(origin, isTaken
                    ? PersonNames.ofNextHolder(PersonNames.withoutProvider(name), account.id()) + '@'
                            + PersonNames.provider(name)
                    : name);
            if (Account.named(present, name).id().equals(account.id())) {
                puts.add(StoredAccounts.bind(merged));
            }
        }
        puts.add(
                StoredAccounts.put(new Account(merged.origin(), merged.names(), merged.createdAt(), account.leftAt())));
        return puts.stream();
    }

    /** Within one cluster, a name passes on only because an admin has deleted its account. */
    private static boolean isOwn(KeyValue binding, ReadView present) {
        return present.find(binding.key()).filter(now -> now.created().equals(binding.created())).isPresent();
    }

    private static Optional<KeyValue> find(Map<Key, KeyValue> backup, Key key) {
        return Optional.ofNullable(backup.get(key));
    }

    private static Stream<KeyValue> read(ReadView view, KeyRange... ranges) {
        return Stream.of(ranges).flatMap(range -> view.read(range, Integer.MAX_VALUE).keys().stream());
    }
}
