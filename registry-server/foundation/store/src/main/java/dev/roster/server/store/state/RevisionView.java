package dev.roster.server.store.state;

import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Contents as of one revision. A read follows versions without a lock, then checks that its revision is still kept: if it
 * is, nothing that the read may have needed was dropped meanwhile.
 */
final class RevisionView implements ReadView {
    /** Maximum keys, and revisions, scanned for a change: beyond that, rereading most ranges is no slower. */
    private static final int MAX_LOOKED_AT = 8192;
    /** Up to this many revisions, scanning them is faster than finding a range in the index. */
    private static final int FEW_REVISIONS = 16;

    private final Contents contents;
    private final Revision revision;

    RevisionView(Contents contents, Revision revision) {
        this.contents = contents;
        this.revision = revision;
    }

    @Override
    public Revision revision() {
        return revision;
    }

    @Override
    public Optional<KeyValue> find(Key key) {
        KeyChain chain = contents.keys.find(key);
        KeyValue found = chain == null ? null : chain.at(revision.value());
        contents.checkKept(revision);
        return Optional.ofNullable(found);
    }

    @Override
    public KeysRead read(KeyRange range, int limit) {
        KeysRead read = read(contents.keys, range, limit, revision.value());
        contents.checkKept(revision);
        return read;
    }

    /** Reads a range as of a revision that the caller knows to be kept. */
    static KeysRead read(KeyIndex keys, KeyRange range, int limit, long revision) {
        ReadKeys.checkLimit(limit);
        List<KeyValue> found = new ArrayList<>();
        for (KeyChain chain : keys.in(range)) {
            KeyValue keyValue = chain.at(revision);
            if (keyValue != null) {
                if (found.size() == limit) {
                    return new KeysRead(found, true);
                }
                found.add(keyValue);
            }
        }
        return new KeysRead(found, false);
    }

    @Override
    public KeysFound query(KeyQuery query) {
        KeysFound found = QueryRun.run(contents.keys, query, revision.value());
        contents.checkKept(revision);
        return found;
    }

    @Override
    public KeysFound queryMidway(KeyQuery query, List<KeyRange> written) {
        RangeSet done = RangeSet.of(written);
        long before = revision.value() - 1;
        KeysFound found = QueryRun.run(contents.keys, query,
                chain -> chain.at(done.contains(chain.newest().key) ? revision.value() : before));
        contents.checkKept(before);
        return found;
    }

    @Override
    public boolean holds(List<Compare> compares) {
        boolean holds = CompareCheck.allHold(contents.keys, compares, revision.value());
        contents.checkKept(revision);
        return holds;
    }

    @Override
    public void scan(KeyRange range, Predicate<KeyValue> visitor) {
        for (KeyChain chain : contents.keys.in(range)) {
            KeyValue keyValue = chain.at(revision.value());
            if (keyValue != null && !visitor.test(keyValue)) {
                break;
            }
        }
        contents.checkKept(revision);
    }

    @Override
    public int span(KeyRange range, int most) {
        int span = 0;
        for (Iterator<KeyChain> chains = contents.keys.in(range).iterator(); span < most && chains.hasNext(); span++) {
            chains.next();
        }
        return span;
    }

    @Override
    public void changes(KeyRange range, Revision after, ChangeSink sink) {
        contents.checkKept(after);
        new ChangeReader(contents, RangeSet.of(List.of(range)), sink).read(after.value(), revision.value());
    }

    @Override
    public Revision history(Key key, ChangeSink sink) {
        KeyChain chain = contents.keys.find(key);
        for (Version version = chain == null ? null : chain.newest(); version != null; version = version.previous) {
            if (version.revision > revision.value()) {
                continue;
            }
            Revision at = new Revision(version.revision);
            KeyEvent event = version.event();
            if (!contents.keeps(new Revision(version.revision - 1))) {
                // Older versions may still be in memory on this member, but not on others.
                if (event.current() != null) {
                    sink.changed(at, List.of(new KeyEvent(key, event.current(), null)));
                }
                break;
            }
            if (!sink.changed(at, List.of(event))) {
                break;
            }
        }
        contents.checkKept(revision);
        return contents.oldest();
    }

    @Override
    public long count(KeyRange range) {
        long count = 0;
        for (KeyChain chain : contents.keys.in(range)) {
            @Nullable
            KeyValue keyValue = chain.at(revision.value());
            if (keyValue != null) {
                count++;
            }
        }
        contents.checkKept(revision);
        return count;
    }

    @Override
    public boolean isUnchanged(KeyRange range, Revision since) {
        long revisions = revision.value() - since.value();
        if (revisions > FEW_REVISIONS) {
            Iterator<KeyChain> chains = contents.keys.in(range).iterator();
            for (long left = Math.min(revisions, MAX_LOOKED_AT); left > 0 && chains.hasNext(); left--) {
                if (chains.next().firstChangeAfter(since.value()) <= revision.value()) {
                    return false;
                }
            }
            if (!chains.hasNext()) {
                return contents.keeps(since);
            }
        }
        return revisions <= MAX_LOOKED_AT && isUnchangedInHistory(range, since);
    }

    private boolean isUnchangedInHistory(KeyRange range, Revision since) {
        for (long next = since.value() + 1; next <= revision.value(); next++) {
            for (Version change = contents.history.first(next); change != null; change = change.next) {
                if (range.contains(change.key)) {
                    return false;
                }
            }
        }
        // A revision that was dropped meanwhile looks as if it had changed nothing.
        return contents.keeps(since);
    }

    @Override
    public String toString() {
        return "ReadView[" + revision.value() + "]";
    }
}
