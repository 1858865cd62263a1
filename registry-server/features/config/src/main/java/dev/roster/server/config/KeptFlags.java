package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.platform.Sha256;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ReplacedKeys;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Revision;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps flags disabled when an earlier backup is restored, as an undo does. A set whose restored text or gray release
 * would enable one gets a new version, and the overrides of a Git repository stay.
 *
 * <p>For a later restore, each flag that was disabled in a version after the backup is noted among the
 * {@link ReplacedKeys}, as {@code config/disabled/<namespace>/<item>/<flag>}. Format 1 is the number of that version.
 */
public final class KeptFlags implements BackupAmendment {
    private static final Key CONFIG = Key.of("config/");
    private static final String NOTES = "config/disabled/";
    private static final int FORMAT = 1;

    private final InstantSource clock;

    public KeptFlags(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the version that this amendment has given to an item of the backup. */
    public static Optional<ReleaseEntry> added(Map<Key, KeyValue> backup, ItemKey item, Revision amended) {
        return Optional.ofNullable(backup.get(ConfigKeys.head(item))).filter(head -> head.modified().equals(amended))
                .map(ReleaseRecord::readEntry);
    }

    @Override
    public boolean reads(Key key) {
        if (!key.startsWith(CONFIG) || ConfigKeys.versions().contains(key)) {
            return false;
        }
        String[] path = key.utf8().split("/", -1);
        return GitMark.all().contains(key) || GitOverrides.ALL.contains(key)
                || (path.length == 4 && KilledFlags.of(path[3]).sharedItem().isPresent());
    }

    /** Of a set's history, only the current and the staged version are needed. Their keys come after those that name them. */
    @Override
    public boolean reads(KeyValue stored, Map<Key, KeyValue> earlier) {
        Key key = stored.key();
        if (!ConfigKeys.versions().contains(key)) {
            return reads(key);
        }
        return !BackupAmendment.unlessDamaged(key, () -> {
            ItemState state = state(earlier, ConfigKeys.readVersion(key));
            return Stream.of(state.head(), state.staged()).filter(Objects::nonNull)
                    .filter(entry -> versionKey(state.item(), entry).equals(key)).toList();
        }).isEmpty();
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        List<Operation> kept = new ArrayList<>();
        for (Key key : backup.keySet()) {
            if (ConfigKeys.heads().contains(key)) {
                kept.addAll(BackupAmendment.unlessDamaged(key,
                        () -> newVersion(backup, state(backup, ConfigKeys.readHead(key)), present)));
            } else if (GitMark.all().contains(key)) {
                kept.addAll(BackupAmendment.unlessDamaged(key,
                        () -> overrides(backup, GitMark.namespace(key), present)));
            }
        }
        for (KeyValue head : present.read(ConfigKeys.heads(), Integer.MAX_VALUE).keys()) {
            if (head.modified().value() > taken.value() && reads(head.key())) {
                kept.addAll(BackupAmendment.unlessDamaged(head.key(),
                        () -> notes(new ConfigView(present).getRelease(ConfigKeys.readHead(head.key())))));
            }
        }
        return kept;
    }

    private static List<Operation> notes(Release set) {
        return states(set).entrySet().stream().<Operation>map(flag -> flag.getValue()
                ? new Operation.DeleteKeys(note(set.item(), flag.getKey()))
                : new Operation.PutKey(note(set.item(), flag.getKey()),
                        new ValueWriter(FORMAT).number(set.entry().version()).toValue()))
                .toList();
    }

    private static Key note(ItemKey set, String flag) {
        return ReplacedKeys.key(Key.of(NOTES + set + '/' + flag));
    }

    private static Map<String, Boolean> states(Release set) {
        return KilledFlags.of(set.item().name().value()).states(set.content());
    }

    private List<Operation> newVersion(Map<Key, KeyValue> backup, ItemState then, ReadView present) {
        ItemKey item = then.item();
        ConfigView now = new ConfigView(present);
        Release current = release(backup, item, then.head());
        List<String> inCurrent = disabledSince(current, present);
        List<String> inStaged = then.hasGrayRelease()
                ? disabledSince(release(backup, item, then.staged()), present)
                : List.of();
        if (inCurrent.isEmpty() && inStaged.isEmpty()) {
            return List.of();
        }
        String content = KilledFlags.of(item.name().value())
                .keepDisabled(now.findRelease(item).map(Release::content).orElse(""), current.content(), inCurrent);
        long version = 1 + Math.max(RestoreMark.read(present).versionFloor(),
                Math.max(then.lastVersion(), ItemState.read(present, item).lastVersion()));
        List<String> flags = Stream.concat(inCurrent.stream(), inStaged.stream()).distinct().toList();
        String comment = "Keep " + (flags.size() == 1 ? "flag " + flags.getFirst() : flags.size() + " flags")
                + " disabled after the restore of a backup";
        return then.next(new ReleaseEntry(version, ReleaseEntry.Action.PUBLISHED, current.entry().format(),
                Sha256.hex(content), null, comment, clock.instant(), ReleaseEntry.AUTOMATIC, ReleaseEntry.NOT_YET),
                content);
    }

    /** A backup that is newer than the present state, as after an earlier restore, is compared with the notes alone. */
    private static List<String> disabledSince(Release then, ReadView present) {
        ConfigView now = new ConfigView(present);
        Stream<String> seen = isReplaced(then, now)
                ? new DisabledFlags(now, then.item()).enabledBy(then.content()).stream()
                : Stream.empty();
        return Stream.concat(seen, states(then).entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey)
                .filter(flag -> isNotedSince(then, flag, present))).distinct().toList();
    }

    /** A version that was published after the note, and enables the flag, counts more. */
    private static boolean isNotedSince(Release then, String flag, ReadView present) {
        long noted = present.find(note(then.item(), flag))
                .map(stored -> new ValueReader(stored.value(), FORMAT).number("version")).orElse(0L);
        return noted > then.entry().version() && new ConfigView(present).findRelease(then.item())
                .filter(now -> now.entry().version() > noted && states(now).getOrDefault(flag, false)).isEmpty();
    }

    /** The time counts too, because a restore by 0.2.0 left version numbers to be used again. */
    private static boolean isReplaced(Release then, ConfigView now) {
        return now.findLast(then.item()).filter(last -> last.version() > then.entry().version()
                || last.publishedAt().isAfter(then.entry().publishedAt())).isPresent();
    }

    /** They also cover flags that only commits after the backup have added. */
    private List<Operation> overrides(Map<Key, KeyValue> backup, NamespaceName namespace, ReadView present) {
        KeyValue stored = backup.get(GitOverrides.key(namespace));
        GitOverrides then = stored == null
                ? new GitOverrides(namespace, List.of())
                : GitOverrides.read(namespace, stored.value());
        GitOverrides kept = then;
        List<GitOverrides.Disabled> disabled = Stream
                .concat(GitOverrides.read(present, namespace).flags().stream(), needed(backup, namespace, present))
                .toList();
        for (GitOverrides.Disabled flag : disabled) {
            Release restored = findRelease(backup, new ItemKey(namespace, flag.item())).orElse(null);
            if (!kept.of(flag.item()).contains(flag.flag()) && (restored == null
                    || isReplaced(restored, new ConfigView(present)) || isNotedSince(restored, flag.flag(), present))) {
                kept = kept.with(flag);
            }
        }
        return kept.equals(then) ? List.of() : List.of(kept.store());
    }

    /**
     * A flag has no override if a commit disabled it, or if the repository was disconnected. It needs one, because the restore
     * returns to a commit that enables it.
     */
    private Stream<GitOverrides.Disabled> needed(Map<Key, KeyValue> backup, NamespaceName namespace, ReadView present) {
        KeyRange heads = ConfigKeys.heads(namespace, "");
        Map<ItemKey, List<String>> noted = noted(present, namespace);
        Stream<ItemKey> stored = Stream
                .concat(backup.keySet().stream().filter(heads::contains),
                        present.read(heads, Integer.MAX_VALUE).keys().stream().map(KeyValue::key))
                .filter(this::reads).map(ConfigKeys::readHead);
        return Stream.concat(stored, noted.keySet().stream()).distinct()
                .flatMap(set -> disabledOrAddedSince(backup, set, present, noted.getOrDefault(set, List.of()))
                        .map(flag -> new GitOverrides.Disabled(set.name(), flag, ReleaseEntry.AUTOMATIC,
                                "It was disabled when a backup was restored", clock.instant())));
    }

    private static Map<ItemKey, List<String>> noted(ReadView present, NamespaceName namespace) {
        Key prefix = ReplacedKeys.key(Key.of(NOTES + namespace + '/'));
        return present.read(KeyRange.prefix(prefix), Integer.MAX_VALUE).keys().stream()
                .map(note -> note.key().utf8().substring(prefix.utf8().length()).split("/", 2))
                .collect(Collectors.groupingBy(path -> new ItemKey(namespace, new ItemName(path[0])),
                        Collectors.mapping(path -> path[1], Collectors.toList())));
    }

    /** Returns the flags that are kept disabled. Without a repository now, also the disabled or noted ones that the backup lacks. */
    private static Stream<String> disabledOrAddedSince(Map<Key, KeyValue> backup, ItemKey set, ReadView present,
            List<String> noted) {
        Optional<Release> then = findRelease(backup, set);
        Stream<String> kept = then.stream().flatMap(one -> disabledSince(one, present).stream());
        if (present.find(GitMark.of(set.namespace())).isPresent()) {
            return kept;
        }
        Map<String, Boolean> known = then.map(KeptFlags::states).orElse(Map.of());
        Map<String, Boolean> now = new ConfigView(present).findRelease(set).map(KeptFlags::states).orElse(Map.of());
        Stream<String> added = Stream.concat(now.keySet().stream(), noted.stream())
                .filter(flag -> !now.getOrDefault(flag, false) && !known.containsKey(flag));
        return Stream.concat(kept, added).distinct();
    }

    private static Optional<Release> findRelease(Map<Key, KeyValue> backup, ItemKey item) {
        return Optional.ofNullable(backup.get(ConfigKeys.head(item))).map(head -> release(backup, item, head));
    }

    private static ItemState state(Map<Key, KeyValue> backup, ItemKey item) {
        return new ItemState(item, backup.get(ConfigKeys.head(item)), backup.get(ConfigKeys.deleted(item)),
                backup.get(ConfigKeys.staged(item)), backup.get(GrayMark.of(item)));
    }

    private static Release release(Map<Key, KeyValue> backup, ItemKey item, @Nullable KeyValue entry) {
        return ReleaseRecord.readRelease(item,
                Objects.requireNonNull(backup.get(versionKey(item, Objects.requireNonNull(entry)))));
    }

    private static Key versionKey(ItemKey item, KeyValue entry) {
        return ConfigKeys.version(item, ReleaseRecord.readEntry(entry).version());
    }
}
