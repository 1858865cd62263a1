package dev.roster.server.security;

import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps blocked people out after a restore of an earlier backup, together with the rule that links their accounts. */
public final class KeptBlocks implements BackupAmendment {

    @Override
    public boolean reads(Key key) {
        return false;
    }

    @Override
    public Map<Key, Value> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        if (present.count(Block.ALL) == 0) {
            return Map.of();
        }
        return Stream.of(Block.ALL, KeyRange.of(SamePersonRule.KEY), StoredGrants.changes())
                .flatMap(range -> present.read(range, Integer.MAX_VALUE).keys().stream())
                .collect(Collectors.toMap(KeyValue::key, KeyValue::value));
    }
}
