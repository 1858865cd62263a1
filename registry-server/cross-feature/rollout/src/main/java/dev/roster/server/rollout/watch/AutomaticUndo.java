package dev.roster.server.rollout.watch;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.RepairMark;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.routing.RoutingItems;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a publication may be undone without a person, and undoes it. Blocks on the store and on Git. */
public final class AutomaticUndo {
    static final Caller SELF = new Caller(GrayRelease.GrayEvent.AUTOMATIC, Role.ADMIN, Caller.Means.NONE,
            "(automatic undo)", null, SecretsRight.EVERYWHERE);

    private static final int RECENT_VERSIONS = 10;
    private static final int MAX_ITEMS = 100;
    private static final int MAX_REASON_CHARACTERS = 300;
    private static final Logger log = LoggerFactory.getLogger(AutomaticUndo.class);

    private final Reverter reverter;
    private final AuditLog audit;

    /** Reverts the current versions of items in one transaction, or throws. */
    @FunctionalInterface
    public interface Reverter {
        /** Reverts items that were published at a revision, and returns the names of what it has kept. */
        List<String> revert(Caller server, List<ItemKey> items, long revision, String reason);
    }

    /** @param obstacle why the publication, or a part of one that is undone, is still in effect */
    record Result(boolean undone, @Nullable String obstacle) {}

    public AutomaticUndo(Reverter reverter, AuditLog audit) {
        this.reverter = reverter;
        this.audit = audit;
    }

    /** Undoes all that was published together with an item. */
    Result attempt(ReadView view, ItemKey item, ReleaseEntry version, ServiceKey service) {
        ConfigView config = new ConfigView(view);
        List<ItemKey> items = config.lastChanged(item.namespace())
                .filter(one -> config.findLast(one).filter(last -> last.revision() == version.revision()).isPresent())
                .limit(MAX_ITEMS + 1).toList();
        if (items.size() > MAX_ITEMS) {
            return new Result(false, "It was published together with over " + MAX_ITEMS + " other items");
        }
        Optional<String> obstacle = items.stream().flatMap(one -> obstacle(view, one, service).stream()).findFirst();
        if (obstacle.isPresent()) {
            return new Result(false, obstacle.get());
        }
        var act = new AuditContext.Act(SELF, "config.undo", Map.of("namespace", item.namespace().value(), "item",
                item.name().value(), "version", Long.toString(version.version())), null)
                .prioritize(WritePriority.INCIDENT);
        try {
            List<String> kept = AuditContext.during(act, () -> reverter.revert(SELF, items, version.revision(),
                    "Requests failed after version " + version.version()));
            audit.record(act, AuditLog.DONE);
            return new Result(true, kept.isEmpty()
                    ? null
                    : cut("An undo keeps secrets, their logins and disabled flags: " + String.join(", ", kept)));
        } catch (StoreException.UpgradeInProgressException e) {
            return new Result(false, "Items that follow Git cannot be changed until the upgrade is finalized");
        } catch (StoreException.StoreUnavailableException e) {
            throw e;
        } catch (RuntimeException e) {
            log.warn("Version {} of {} cannot be undone", version.version(), item, e);
            return new Result(false, cut(String.valueOf(e.getMessage())));
        }
    }

    private static String cut(String reason) {
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARACTERS));
    }

    private static Optional<String> obstacle(ReadView view, ItemKey item, ServiceKey service) {
        String name = item.name().value();
        RegistryView registry = new RegistryView(view);
        Predicate<String> isService = one -> one.equals(service.name().value()) || (ServiceName.isValid(one)
                && !registry.service(new ServiceKey(item.namespace(), new ServiceName(one))).instances().isEmpty());
        if (RoutingItems.serviceOf(item).isPresent()
                || ApplicationItems.applicationOf(view, item.namespace(), name, isService)
                        .filter(service.name().value()::equals).isEmpty()) {
            return Optional
                    .of("It changes an item that is not the configuration or flag set of " + service.name() + " alone");
        }
        ConfigView config = new ConfigView(view);
        Release current = config.findRelease(item).orElse(null);
        if (current == null) {
            return Optional.of("It deletes an item");
        }
        List<Release> earlier = config.history(item, current.entry().version(), RECENT_VERSIONS).versions().stream()
                .filter(entry -> entry.action() != Action.STAGED && entry.action() != Action.DELETED)
                .flatMap(entry -> config.findVersion(item, entry.version()).stream()).toList();
        if (current.entry().action() == Action.ROLLED_BACK || !RepairMark.isOrdinary(view, item, current.entry())) {
            return Optional.of("It may itself be an undo or a kill switch");
        }
        Optional<Release> same = earlier.stream().filter(one -> one.content().equals(current.content())).findFirst();
        if (same.isPresent()) {
            long repeated = same.get().entry().version();
            boolean undone = earlier.stream().map(Release::entry)
                    .anyMatch(next -> next.version() == repeated + 1 && next.publishedBy().equals(SELF.name()));
            return Optional.of(undone
                    ? "It repeats version " + repeated + ", and Roster undoes a change only once"
                    : "It may itself be an undo, since it repeats version " + repeated);
        }
        KilledFlags flags = KilledFlags.of(name);
        Map<String, Boolean> before = earlier.isEmpty() ? Map.of() : flags.states(earlier.getFirst().content());
        return Optional.of("It disables a flag").filter(_ -> flags.states(current.content()).entrySet().stream()
                .anyMatch(flag -> !flag.getValue() && before.getOrDefault(flag.getKey(), false)));
    }
}
