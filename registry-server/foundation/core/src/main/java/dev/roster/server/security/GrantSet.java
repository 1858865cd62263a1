package dev.roster.server.security;

import dev.roster.routing.RoutingRules;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A grantee's grants in one namespace, indexed so that more grants do not slow down a check. Immutable. */
public final class GrantSet {

    private static final Comparator<Grant> ORDER = Comparator.comparing(Grant::toString);

    private final List<Grant> grants;
    private final Role whole;

    /** The role on the profile items of each application that is owned, or on call. */
    private final Map<String, Role> profiles = new HashMap<>();
    /** By application; the empty name stands for all. */
    private final Map<String, Grant> onCall = new HashMap<>();
    private final Predicate<String> isApplication;
    private final Map<Kind, Names> kinds = new EnumMap<>(Kind.class);
    private final Map<Grant, KeyRange> onKeys = new LinkedHashMap<>();
    /** Built lazily, since most callers never use keys. */
    private final Map<Role, GrantedKeyRanges> keys = new ConcurrentHashMap<>();

    /** The roles on one kind of resource: on all, by name and by prefix. */
    private static final class Names {
        private Role all = Role.NONE;
        private Role highest = Role.NONE;
        private final Map<String, Role> exact = new HashMap<>();
        private final Map<String, Role> beginnings = new HashMap<>();
        private final TreeSet<Integer> lengths = new TreeSet<>();

        void add(Grant grant) {
            highest = higher(highest, grant.role());
            if (grant.duty() != null) {
                return;
            }
            if (grant.stem().isEmpty()) {
                all = higher(all, grant.role());
            } else if (grant.isPrefix()) {
                beginnings.merge(grant.stem(), grant.role(), Names::higher);
                lengths.add(grant.stem().length());
            } else {
                exact.merge(grant.stem(), grant.role(), Names::higher);
            }
        }

        static Role higher(Role one, Role other) {
            return one.includes(other) ? one : other;
        }

        Role on(@Nullable String name) {
            if (name == null) {
                return all;
            }
            Role found = higher(all, exact.getOrDefault(name, Role.NONE));
            for (int length : lengths) {
                if (length > name.length()) {
                    break;
                }
                found = higher(found, beginnings.getOrDefault(name.substring(0, length), Role.NONE));
            }
            return found;
        }
    }

    GrantSet(Collection<Grant> grants) {
        this(grants, _ -> false);
    }

    /** @param isApplication recognizes the namespace's applications, whose items are no profiles of an owned one */
    GrantSet(Collection<Grant> grants, Predicate<String> isApplication) {
        this.grants = grants.stream().distinct().sorted(ORDER).toList();
        Role onWhole = Role.NONE;
        for (Grant grant : this.grants) {
            Kind kind = grant.kind();
            if (kind == null) {
                onWhole = Names.higher(onWhole, grant.role());
            } else {
                kinds.computeIfAbsent(kind, _ -> new Names()).add(grant);
            }
            grant.keys().ifPresent(range -> onKeys.put(grant, range));
            grant.onCallFor().ifPresent(application -> onCall.put(application, grant));
        }
        this.whole = onWhole;
        for (Grant grant : this.grants) {
            grant.implied().forEach(implied -> {
                String application = grant.owned().or(grant::onCallFor).orElseThrow();
                if ((application + "-*").equals(implied.name())) {
                    profiles.merge(application, implied.role(), Names::higher);
                } else {
                    kinds.computeIfAbsent(Objects.requireNonNull(implied.kind()), _ -> new Names()).add(implied);
                }
            });
        }
        this.isApplication = isApplication;
    }

    /** Returns the grants, sorted by their text. */
    public List<Grant> grants() {
        return grants;
    }

    /** Returns the grants, followed by the ordinary ones that owning and being on call imply. */
    public List<Grant> withImplied() {
        return Stream.concat(grants.stream(), grants.stream().flatMap(Grant::implied)).distinct().toList();
    }

    /** Returns the grant that puts the holder on call for an item. */
    Optional<Grant> onCall(String item) {
        Grant found = onCall.get("");
        String stem = ApplicationItems.stem(item) + '-';
        for (int end = stem.indexOf('-'); found == null && end >= 0; end = stem.indexOf('-', end + 1)) {
            String application = stem.substring(0, end);
            if (onCall.containsKey(application) && ApplicationItems.belongs(item, application, isApplication)) {
                found = onCall.get(application);
            }
        }
        return Optional.ofNullable(found);
    }

    /** Returns a grant that gives a role in a scope; empty if none does. */
    Optional<Grant> giving(Role needed, @Nullable Kind kind, @Nullable String name) {
        return grants.stream().filter(grant -> Stream.concat(Stream.of(grant), grant.implied())
                .anyMatch(one -> one.role().includes(needed) && one.covers(kind, name))).findFirst()
                .or(() -> routedService(kind, name).filter(_ -> needed == Role.READER)
                        .flatMap(service -> giving(needed, Kind.SERVICES, service)));
    }

    /** Returns the keys on which they give a role. */
    GrantedKeyRanges keys(Role needed) {
        return keys.computeIfAbsent(needed,
                _ -> new GrantedKeyRanges(onKeys(needed).map(Map.Entry::getValue).toList()));
    }

    /** Returns the grants that give a role on some keys of a range. */
    Stream<Grant> givingKeys(Role needed, KeyRange range) {
        return onKeys(needed)
                .filter(one -> one.getValue().contains(range.from()) || range.contains(one.getValue().from()))
                .map(Map.Entry::getKey);
    }

    private Stream<Map.Entry<Grant, KeyRange>> onKeys(Role needed) {
        return onKeys.entrySet().stream().filter(one -> one.getKey().role().includes(needed));
    }

    /** Returns the highest role in a scope. */
    Role on(@Nullable Kind kind, @Nullable String name) {
        Names names = kind == null ? null : kinds.get(kind);
        Role role = names == null ? whole : Names.higher(whole, names.on(name));
        if (kind == Kind.ITEMS && name != null && !profiles.isEmpty()) {
            for (int end = name.lastIndexOf('-'); end > 0; end = name.lastIndexOf('-', end - 1)) {
                String application = name.substring(0, end);
                Role owned = profiles.get(application);
                if (owned != null && ApplicationItems.belongs(name, application, isApplication)) {
                    role = Names.higher(role, owned);
                }
            }
        }
        return role == Role.NONE && routedService(kind, name)
                .filter(service -> on(Kind.SERVICES, service).includes(Role.READER)).isPresent() ? Role.READER : role;
    }

    /** A reader of a service also reads the item with its routing rules, or it could not follow them. */
    private static Optional<String> routedService(@Nullable Kind kind, @Nullable String name) {
        return kind == Kind.ITEMS && name != null ? RoutingRules.serviceOf(name) : Optional.empty();
    }

    /** Returns the highest role on anything of a kind, or on anything at all. */
    Role onAny(@Nullable Kind kind) {
        Role highest = whole;
        for (Map.Entry<Kind, Names> entry : kinds.entrySet()) {
            if (kind == null || entry.getKey() == kind) {
                highest = Names.higher(highest, entry.getValue().highest);
            }
        }
        return highest;
    }

    /** Returns whether every grant of another set is covered by one of these. */
    boolean includes(GrantSet other) {
        // A name that ends with * matches only prefix grants, since no resource has such a name.
        return other.grants.stream()
                .allMatch(grant -> on(grant.kind(), grant.duty() == null ? grant.name() : null).includes(grant.role())
                        || (grant.duty() != null && grants.stream().anyMatch(own -> own.duty() == grant.duty()
                                && Objects.equals(own.name(), grant.name()) && own.role().includes(grant.role()))));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GrantSet that && grants.equals(that.grants);
    }

    @Override
    public int hashCode() {
        return grants.hashCode();
    }

    @Override
    public String toString() {
        return grants.toString();
    }
}
