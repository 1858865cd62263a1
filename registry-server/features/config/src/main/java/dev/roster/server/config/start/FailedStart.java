package dev.roster.server.config.start;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangedValues;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.config.start.StartRecord.Setup;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A start that has failed because of a changed property. Its key is {@code config/failed-starts/<namespace of the item>/}, followed by
 * the end of the key of a {@link StartRecord}.
 *
 * @param version the version or deletion that changed the property
 * @param held whether the next start is to fall back; not if the last one has, and failed
 */
public record FailedStart(Setup setup, Blame blame, long version, Instant at, Verdict verdict, boolean held) {

    static final String PREFIX = "config/failed-starts/";
    private static final int FORMAT = 1;
    /** Each one is parsed. */
    private static final int MAX_VERSIONS_SEARCHED = 20;

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    /** What the last start with earlier versions has shown. The names are stored. */
    public enum Verdict {
        UNTRIED, CONFIRMED, REFUTED
    }

    /** What the instance has found. */
    public record Blame(ItemKey item, String property, String reason) {

        private static final int MAX_TEXT = 500;

        /** Rejects blank and overlong texts with {@link InvalidArgumentException}. */
        public Blame {
            for (String text : List.of(property, reason)) {
                if (text.isBlank() || text.length() > MAX_TEXT) {
                    throw new InvalidArgumentException("failure", text, "1 to " + MAX_TEXT + " characters");
                }
            }
        }
    }

    /** Finds the version that changed the property; empty if the instance's version was never current. */
    static Optional<FailedStart> of(ConfigView items, Setup setup, Blame blame, Instant at, Verdict verdict) {
        long loaded = setup.versions().getOrDefault(blame.item, -1L);
        ItemHistory history = new ItemHistory(items, blame.item);
        Optional<ReleaseEntry> published = loaded == 0
                ? items.findLast(blame.item).filter(last -> last.action() == ReleaseEntry.Action.DELETED)
                : history.publicationOf(loaded).filter(entry -> entry.version() == loaded);
        return published.map(entry -> new FailedStart(setup, blame,
                history.releases().filter(one -> one.entry().version() <= loaded).limit(MAX_VERSIONS_SEARCHED)
                        .filter(one -> differ(history.before(one.entry().version()).release(), one, blame))
                        .findFirst().map(Release::entry).orElse(entry).version(),
                at, verdict, true));
    }

    FailedStart with(Verdict next) {
        return new FailedStart(setup, blame, version, at, next, next != Verdict.REFUTED);
    }

    /** Returns what is known, in English. */
    public String evidence() {
        return blame.property + ": " + blame.reason
                + (verdict == Verdict.CONFIRMED ? ". An instance has started with the earlier value instead" : "");
    }

    private static boolean differ(@Nullable Release one, @Nullable Release other, Blame blame) {
        String property = SpringName.of(blame.property).identity();
        return one == null || other == null || ChangedValues.between(one, other).stream()
                .map(value -> SpringName.of(value.name().replaceFirst(" .*", "")).identity())
                .anyMatch(name -> (name + '.').startsWith(property + '.') || property.startsWith(name + '.'));
    }

    /** Returns those that need attention among the items of a namespace: the last for each version and application, the newest first. */
    public static List<FailedStart> open(ReadView view, NamespaceName namespace) {
        List<FailedStart> all = view.read(KeyRange.prefix(PREFIX + namespace + '/'), Integer.MAX_VALUE).keys().stream()
                .map(FailedStart::read).filter(one -> one.verdict != Verdict.REFUTED && one.isOpen(view))
                .sorted(Comparator.comparing(FailedStart::at).reversed()).toList();
        return all.stream().filter(one -> all.stream().takeWhile(newer -> !newer.equals(one)).noneMatch(one::repeats))
                .toList();
    }

    private boolean repeats(FailedStart other) {
        return version == other.version && blame.item.equals(other.blame.item)
                && setup.application().equals(other.setup.application());
    }

    /** Returns whether the item still has the value, and no instance has started with it. */
    boolean isOpen(ReadView view) {
        ConfigView items = new ConfigView(view);
        Release blamed = items.findVersion(blame.item, version).orElse(null);
        boolean current = items.findLast(blame.item).filter(last -> last.version() == version).isPresent();
        return (current || !differ(blamed, items.findRelease(blame.item).orElse(null), blame))
                && InstanceStarts.records(view, setup).stream()
                        .filter(one -> one.outcome() == StartRecord.Outcome.STARTED)
                        .map(one -> one.setup().versions().getOrDefault(blame.item, -1L))
                        .noneMatch(started -> blamed == null
                                ? started == 0
                                : started >= version);
    }

    static Key key(NamespaceName ofItem, Setup setup) {
        return Key.of(PREFIX + ofItem + '/' + setup.id());
    }

    Value write() {
        return setup.write(new ValueWriter(FORMAT)).text(blame.item.toString()).text(blame.property).text(blame.reason)
                .number(version).instant(at).choice(verdict).flag(held).toValue();
    }

    /** Decodes a key of {@link #ALL}. */
    public static FailedStart read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        return new FailedStart(Setup.read(reader),
                new Blame(ItemKey.parse(reader.text("item")), reader.text("property"), reader.text("reason")),
                reader.number("version"), reader.instant("at"), reader.choice("verdict", Verdict.class),
                reader.flag("held"));
    }
}
