package dev.roster.server.security;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A stored group. Membership is also indexed under the user's name, because every request looks it up.
 *
 * @param group the group
 * @param modified revision of the last change
 */
record StoredGroup(Group group, Revision modified) {

    private static final String PREFIX = "security/group/";
    static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final String MEMBERS = "security/member/";
    private static final int VERSION = 1;
    /** Adds the right to read secrets. Only a group that has one is written in it, which needs a finalized upgrade. */
    private static final int WITH_SECRETS = 2;

    static Key key(UserName name) {
        return Key.of(PREFIX + name.value());
    }

    static Optional<StoredGroup> find(ReadView view, UserName name) {
        return view.find(key(name)).map(StoredGroup::of);
    }

    static StoredGroup of(KeyValue entry) {
        ValueReader reader = new ValueReader(entry.value(), WITH_SECRETS);
        UserName name = new UserName(entry.key().utf8().substring(PREFIX.length()));
        Role role = reader.choice("role", Role.class);
        SortedSet<UserName> members = new TreeSet<>();
        reader.texts("members").forEach(member -> members.add(new UserName(member)));
        Instant createdAt = reader.instant("createdAt");
        SecretsRight secrets = reader.version() == VERSION ? SecretsRight.NONE : SecretsRecord.readRight(reader);
        Group group = new Group(name, role, secrets, members, createdAt, entry.modified().value());
        reader.end();
        return new StoredGroup(group, entry.modified());
    }

    static PutKey put(Group group) {
        boolean plain = group.secrets().isNone();
        ValueWriter writer = new ValueWriter(plain ? VERSION : WITH_SECRETS).choice(group.role())
                .texts(group.members().stream().map(UserName::value).toList()).instant(group.createdAt());
        if (!plain) {
            SecretsRecord.write(group.secrets(), writer);
        }
        return new PutKey(key(group.name()), writer.toValue()).withoutPrevious();
    }

    /** Returns the operation that adds a membership to the index. */
    static Operation join(UserName user, UserName group) {
        return new PutKey(Key.of(MEMBERS + user + '/' + group), new ValueWriter(VERSION).toValue()).withoutPrevious();
    }

    /** Returns the operation that removes a membership from the index. */
    static Operation leave(UserName user, UserName group) {
        return new DeleteKeys(Key.of(MEMBERS + user + '/' + group)).withoutPrevious();
    }

    /** Returns the existing groups of a user. */
    static List<Group> of(ReadView view, UserName user) {
        KeyRange range = KeyRange.prefix(MEMBERS + user + '/');
        return view.read(range, Groups.MAX_OF_A_USER).keys().stream()
                .map(entry -> entry.key().utf8().substring((MEMBERS + user + '/').length()))
                .flatMap(name -> find(view, new UserName(name)).stream()).map(StoredGroup::group)
                .filter(group -> group.members().contains(user)).toList();
    }
}
