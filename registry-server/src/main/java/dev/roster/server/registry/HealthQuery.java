package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.HealthIssue.Need;
import dev.roster.server.security.AccessScope.Kind;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which services are wanted of those of a namespace, and in which order.
 *
 * @param contains what the name, the owner or a version contains, whatever the case; empty for all
 * @param need how much they need somebody, null for all
 * @param owner who answers for them, null for all
 * @param byName whether they come by name; otherwise those come first that need somebody most
 * @param names which ones, at most {@value #MAX_NAMES}; empty for all
 */
public record HealthQuery(String contains, @Nullable Need need, @Nullable String owner, boolean byName,
        Set<ServiceName> names) {

    /** Longest text to look for. */
    public static final int MAX_CHARACTERS = 200;

    /** Most services that are asked for by name: a page of them. */
    public static final int MAX_NAMES = 100;

    /** Asks for services of any name. */
    public HealthQuery(String contains, @Nullable Need need, @Nullable String owner, boolean byName) {
        this(contains, need, owner, byName, Set.of());
    }

    /** Refuses what nothing could contain with {@link dev.roster.server.argument.InvalidArgumentException}. */
    public HealthQuery {
        FreeText.checkText("contains", contains, MAX_CHARACTERS);
        FreeText.checkText("owner", owner, ServiceDefinition.MAX_OWNER_CHARACTERS);
        if (names.size() > MAX_NAMES) {
            throw new InvalidArgumentException("service", names.size() + " names", "at most " + MAX_NAMES + " names");
        }
        names = Set.copyOf(names);
        contains = contains.strip().toLowerCase(Locale.ROOT);
    }

    boolean finds(ServiceHealth service) {
        return (names.isEmpty() || names.contains(service.key().name())) && service.words().contains(contains);
    }

    boolean hasNeed(ServiceHealth service) {
        return need == null || need == service.need();
    }

    boolean hasOwner(ServiceHealth service) {
        return owner == null || owner.equals(service.owner());
    }

    /** Returns where a service stands in this order. */
    public Position position(ServiceHealth service) {
        HealthIssue concern = service.concern();
        return new Position(byName || concern == null ? null : concern.kind(), service.key().name());
    }

    /**
     * A place in the order, which stays the same while services come and go.
     *
     * @param kind what is to be said of a service; null if that is nothing, or does not count
     * @param name name of the service
     */
    public record Position(HealthIssue.@Nullable Kind kind, ServiceName name) implements Comparable<Position> {
        static final Comparator<Position> ORDER = Comparator.<Position, HealthIssue
                .@Nullable Kind>comparing(Position::kind,
                        Comparator.nullsLast(Comparator.naturalOrder()))
                .thenComparing(Position::name);

        @Override
        public int compareTo(Position other) {
            return ORDER.compare(this, other);
        }
    }
}
