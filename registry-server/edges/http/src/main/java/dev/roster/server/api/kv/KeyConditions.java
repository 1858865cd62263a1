package dev.roster.server.api.kv;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Compare.Field;
import dev.roster.server.store.Compare.Relation;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.web.EntityTags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * The preconditions of a change to one key (RFC 9110, section 13.1), as sent. The entity tag is the revision of the
 * last write: the key's version would not do, since it restarts when the key is deleted and recreated.
 */
record KeyConditions(@Nullable String ifMatch, @Nullable String ifNoneMatch, @Nullable String ifValue) {
    private static final Pattern REVISION = Pattern.compile("[1-9][0-9]{0,17}");

    static String tag(KeyValue key) {
        return "\"" + key.modified().value() + "\"";
    }

    /**
     * Returns what the store is to compare.
     *
     * @param current read only to choose among several tags, since the store has no "or"
     */
    List<Compare> compares(Key key, Supplier<Optional<KeyValue>> current) {
        List<Compare> compares = new ArrayList<>();
        if (ifMatch != null) {
            EntityTags tags = EntityTags.parse(HttpHeaders.IF_MATCH, ifMatch);
            compares.add(tags.isAny() ? Compare.exists(key) : oneOf(key, revisions(tags, false), current));
        }
        if (ifNoneMatch != null) {
            EntityTags tags = EntityTags.parse(HttpHeaders.IF_NONE_MATCH, ifNoneMatch);
            if (tags.isAny()) {
                compares.add(Compare.absent(key));
            }
            revisions(tags, true).forEach(revision -> compares.add(modified(key, Relation.NOT_EQUAL, revision)));
        }
        if (ifValue != null) {
            compares.add(Compare.valueIs(key, Value.of(ifValue)));
        }
        return compares;
    }

    private static List<Long> revisions(EntityTags tags, boolean weakly) {
        return tags.opaque(weakly).filter(REVISION.asMatchPredicate()).map(Long::valueOf).toList();
    }

    private static Compare oneOf(Key key, List<Long> revisions, Supplier<Optional<KeyValue>> current) {
        Optional<Long> chosen = revisions.size() > 1
                ? current.get().map(found -> found.modified().value()).filter(revisions::contains)
                : revisions.stream().findFirst();
        Compare never = modified(key, Relation.LESS, 0);
        return chosen.map(revision -> modified(key, Relation.EQUAL, revision)).orElse(never);
    }

    private static Compare modified(Key key, Relation relation, long revision) {
        return new Compare(KeyRange.of(key), Field.MODIFIED, relation, revision, null);
    }
}
