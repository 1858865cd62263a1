package dev.roster.server.capacity;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.capacity.SpaceReport.Kind;
import dev.roster.server.capacity.SpaceReport.Use;
import dev.roster.server.capacity.SpaceReport.User;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds out what takes the space, by reading every key. Thread-safe, but calls of {@link #look} must not overlap. */
public final class SpaceCensus {
    private static final int MAX_LISTED = 100;

    /** Beyond this many users, the smaller half is forgotten. */
    private static final int MAX_COUNTED = 20_000;

    /** The warning ends lower than it begins, so that it does not flap. */
    private static final int WARN_PERCENT = 80;
    private static final int CALM_PERCENT = 75;

    /** A warning is renewed after this time, or when the size has changed by the limit divided by {@link #CHANGE_PART}. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    private static final int CHANGE_PART = 64;

    /** Configuration records that are not named after an item. */
    private static final Map<Key, String> GROUPS = Map.of(Key.of("config/draft/"), "change sets",
            Key.of("config/changeset"), "change sets", Key.of("config/metadata"), "metadata", Key.of("config/supplied"),
            "metadata", Key.of("config/secret-"), "data keys and secret stores", Key.of("config/references/"),
            "values of references", Key.of("config/git/"), "Git state");

    private final Supplier<ReadView> views;
    private final Reserve reserve;
    private final DiskReserve disk;
    private final BiPredicate<ReadView, Key> isHistory;
    private final InstantSource clock;
    private volatile @Nullable SpaceReport warning;
    private Instant staleAt = Instant.MIN;

    /** @param isHistory whether a key holds a version that is not current */
    public SpaceCensus(Supplier<ReadView> views, Reserve reserve, DiskReserve disk,
            BiPredicate<ReadView, Key> isHistory, InstantSource clock) {
        this.views = views;
        this.reserve = reserve;
        this.disk = disk;
        this.isHistory = isHistory;
        this.clock = clock;
    }

    public SpaceReport take(Caller caller) {
        caller.require(Role.READER, AccessScope.EVERYWHERE);
        return take();
    }

    /** Returns a recent report of all namespaces while space is short. Does not block. */
    public Optional<SpaceReport> warning() {
        return Optional.ofNullable(warning);
    }

    /** Keeps the {@link #warning} current. */
    public void look() {
        SpaceReport last = warning;
        long size = reserve.size();
        long limit = reserve.limit();
        if (size * 100 < limit * (last == null ? WARN_PERCENT : CALM_PERCENT) && !disk.isInUse()) {
            warning = null;
        } else if (last == null || last.full() != reserve.isFull() || last.diskFull() != disk.isInUse()
                || Math.abs(size - last.bytes()) > limit / CHANGE_PART || clock.instant().isAfter(staleAt)) {
            warning = take();
            staleAt = clock.instant().plus(MAX_AGE);
        }
    }

    private SpaceReport take() {
        ReadView view = views.get();
        long size = reserve.size();
        Map<User, Use> users = new HashMap<>();
        Map<User, Use> namespaces = new HashMap<>();
        view.scan(KeyRange.ALL, stored -> {
            User user = user(stored);
            long bytes = stored.memoryBytes();
            long history = isHistory.test(view, stored.key()) ? bytes : 0;
            count(users, user, bytes, history);
            if (!user.namespace().isEmpty()) {
                count(namespaces, new User(Kind.NAMESPACE, user.namespace(), ""), bytes, history);
            }
            return true;
        });
        Map<User, Use> applications = new HashMap<>();
        users.forEach((user, use) -> application(view, user, users).ifPresent(name -> count(applications,
                new User(Kind.APPLICATION, user.namespace(), name), use.bytes(), use.historyBytes())));
        return new SpaceReport(view.revision().value(), size, reserve.limit(), reserve.isFull(), disk.isInUse(),
                largest(namespaces, MAX_LISTED), largest(applications, MAX_LISTED), largest(users, MAX_LISTED));
    }

    private static void count(Map<User, Use> uses, User user, long bytes, long history) {
        uses.merge(user, new Use(user, bytes, history), Use::plus);
        if (uses.size() > MAX_COUNTED) {
            List<Use> kept = largest(uses, MAX_COUNTED / 2);
            uses.clear();
            kept.forEach(use -> uses.put(use.user(), use));
        }
    }

    private static User user(KeyValue stored) {
        Owner owner = Owner.of(stored);
        Kind kind = switch (owner.area()) {
            case "registry" -> Kind.SERVICE;
            case "config" -> Kind.ITEM;
            case "kv" -> Kind.KEYS;
            case "coord" -> Kind.COORDINATION;
            default -> Kind.OTHER;
        };
        if (kind == Kind.OTHER || owner.isNamespace() || !NamespaceName.isValid(owner.namespace())) {
            return new User(Kind.OTHER, "", owner.area());
        }
        return GROUPS.entrySet().stream().filter(group -> stored.key().startsWith(group.getKey())).findFirst()
                .map(group -> new User(Kind.OTHER, owner.namespace(), group.getValue()))
                .orElseGet(() -> new User(kind, owner.namespace(), owner.name()));
    }

    private static Optional<String> application(ReadView view, User user, Map<User, Use> users) {
        return switch (user.kind()) {
            case SERVICE -> Optional.of(user.name());
            case ITEM -> ApplicationItems.applicationOf(view, new NamespaceName(user.namespace()), user.name(),
                    name -> users.containsKey(new User(Kind.SERVICE, user.namespace(), name)));
            case NAMESPACE, APPLICATION, KEYS, COORDINATION, OTHER -> Optional.empty();
        };
    }

    private static List<Use> largest(Map<User, Use> uses, int most) {
        return uses.values().stream().sorted(Comparator.comparingLong(Use::bytes).reversed()).limit(most).toList();
    }
}
