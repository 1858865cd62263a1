package dev.roster.server.config.gray;

import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.gray.GrayRelease.GrayEvent;
import dev.roster.server.config.gray.GrayReleases.GrayKeys;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the gray releases of a backup that were aborted or rolled back since, so that no client gets their versions again. */
public final class KeptAborts implements BackupAmendment {
    private static final Logger log = LoggerFactory.getLogger(KeptAborts.class);

    @Override
    public boolean reads(Key key) {
        return GrayMark.all().contains(key);
    }

    @Override
    public Map<Key, Value> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        return ended(backup, present).stream()
                .collect(Collectors.toMap(one -> GrayKeys.ended(one.item(), one.version()), GrayRecord::write));
    }

    @Override
    public Set<Key> removals(NavigableMap<Key, KeyValue> backup, ReadView present) {
        return ended(backup, present).stream().map(one -> GrayMark.of(one.item())).collect(Collectors.toSet());
    }

    /** A group ends as a whole, also where only one of its releases was replaced by a later publication. */
    private List<GrayRelease> ended(Map<Key, KeyValue> backup, ReadView present) {
        List<GrayRelease> active = new ArrayList<>();
        Map<ItemKey, GrayRelease> stopped = new HashMap<>();
        Map<String, GrayEvent> groups = new HashMap<>();
        for (KeyValue stored : backup.values().stream().filter(one -> reads(one.key())).toList()) {
            try {
                GrayRelease release = GrayRecord.read(GrayMark.item(stored.key()), stored);
                active.add(release);
                findStopped(present, release).ifPresent(now -> {
                    stopped.put(release.item(), now);
                    groups.put(release.group(), now.timeline().getLast());
                });
            } catch (RuntimeException e) {
                // Damaged data may be the reason for the restore.
                log.warn("{} cannot be compared, and is restored as it is in the backup", stored.key(), e);
            }
        }
        return active.stream().filter(one -> groups.containsKey(one.group())).map(one -> {
            GrayEvent end = Objects.requireNonNull(groups.get(one.group()));
            return stopped.getOrDefault(one.item(), one.after(new GrayEvent(end.at(), end.by(), GrayEvent.Kind.ABORTED,
                    one.step(), "Another item of the same change was aborted", Count.none(one.version()))));
        }).toList();
    }

    private static Optional<GrayRelease> findStopped(ReadView present, GrayRelease release) {
        return present.find(GrayKeys.ended(release.item(), release.version()))
                .map(stored -> GrayRecord.read(release.item(), stored))
                .filter(now -> now.startedAt().equals(release.startedAt())
                        && now.status() != GrayRelease.Status.PROMOTED);
    }
}
