package dev.roster.server.config.gray;

import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.KeptFlags;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.gray.GrayRelease.GrayEvent;
import dev.roster.server.config.gray.GrayReleases.GrayKeys;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ReplacedKeys;
import dev.roster.server.store.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends the gray releases of a backup that have ended since, so that no client gets their versions again. A promoted
 * release is aborted, because the restore undoes its promotion.
 *
 * <p>It must run after {@link KeptFlags}: if that adds a version to a flag set, the set's gray release is aborted too.
 */
public final class KeptAborts implements BackupAmendment {
    @Override
    public boolean reads(Key key) {
        return GrayMark.all().contains(key);
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        List<GrayRelease> active = new ArrayList<>();
        Map<ItemKey, GrayRelease> stopped = new HashMap<>();
        Map<String, GrayEvent> groups = new HashMap<>();
        for (KeyValue stored : backup.values().stream().filter(one -> reads(one.key())).toList()) {
            active.addAll(BackupAmendment.unlessDamaged(stored.key(), () -> {
                GrayRelease release = GrayRecord.read(GrayMark.item(stored.key()), stored);
                findEnded(present, release).or(() -> KeptFlags.added(backup, release.item(), amended)
                        .map(added -> aborted(release, added.publishedAt(), added.publishedBy(), added.comment())))
                        .ifPresent(now -> {
                            stopped.put(release.item(), now);
                            groups.put(release.group(), now.timeline().getLast());
                        });
                return List.of(release);
            }));
        }
        // A group ends as a whole, also where only one of its releases was replaced by a later publication.
        List<Operation> operations = new ArrayList<>(ReplacedKeys.copy(present, GrayKeys.allEnded(), taken));
        for (GrayRelease one : active) {
            GrayEvent end = groups.get(one.group());
            if (end != null) {
                GrayRelease ended = stopped.getOrDefault(one.item(),
                        aborted(one, end.at(), end.by(), "Another item of the same change was aborted"));
                operations.add(new DeleteKeys(GrayMark.of(one.item())));
                operations.add(new PutKey(GrayKeys.ended(one.item(), one.version()), GrayRecord.write(ended)));
            }
        }
        return operations;
    }

    private static GrayRelease aborted(GrayRelease release, Instant at, String by, @Nullable String why) {
        return release.after(
                new GrayEvent(at, by, GrayEvent.Kind.ABORTED, release.step(), why, Count.none(release.version())));
    }

    private static Optional<GrayRelease> findEnded(ReadView present, GrayRelease release) {
        Key key = GrayKeys.ended(release.item(), release.version());
        return present.find(key).or(() -> ReplacedKeys.find(present, key))
                .map(stored -> GrayRecord.read(release.item(), stored))
                .filter(now -> now.startedAt().equals(release.startedAt()))
                .map(now -> now.status() != GrayRelease.Status.PROMOTED
                        ? now
                        : aborted(release, now.timeline().getLast().at(), GrayEvent.AUTOMATIC,
                                "Its promotion was undone by the restore of a backup"));
    }
}
