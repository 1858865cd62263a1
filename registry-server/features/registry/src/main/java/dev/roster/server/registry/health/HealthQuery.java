package dev.roster.server.registry.health;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.OriginalNames;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.health.HealthIssue.Need;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope.Kind;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Filter and order for the services of a namespace.
 *
 * @param contains case-insensitive substring of the name, the original name, the owner or a version; empty for all
 * @param need the attention level, null for all
 * @param owner the owner, null for all
 * @param byName sort by name; otherwise the most urgent come first
 * @param names which ones, at most {@value #MAX_NAMES}; empty for all
 */
public record HealthQuery(String contains, @Nullable Need need, @Nullable String owner, boolean byName,
        Set<ServiceName> names) {

    /** Longest text to look for. */
    public static final int MAX_CHARACTERS = OriginalNames.MAX_CHARACTERS;

    /** Maximum number of names in a query: one page. */
    public static final int MAX_NAMES = 100;

    /** Creates a query without a list of names. */
    public HealthQuery(String contains, @Nullable Need need, @Nullable String owner, boolean byName) {
        this(contains, need, owner, byName, Set.of());
    }

    /** Rejects invalid search text with {@link dev.roster.server.argument.InvalidArgumentException}. */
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
     * A position in the order, stable while services are added and removed.
     *
     * @param kind the service's issue; null if it has none or the order is by name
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
