package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change, which divides the cohorts of a service into the candidate and the baseline. */
public sealed interface Change {

    /**
     * A version of a service's code.
     *
     * @param baseline null for all other versions but the excluded ones
     */
    record Code(ServiceKey service, String version, @Nullable String baseline, Set<String> excluded) implements Change {

        public boolean isBaseline(String other) {
            return !other.equals(version) && (baseline == null ? !excluded.contains(other) : other.equals(baseline));
        }
    }

    /** The version of a gray release, in all services that use the item. */
    record Gray(ItemKey item, long version) implements Change {}

    /** A version for all clients. Its candidates are the instances for which it is still the last change. */
    record Published(ItemKey item, long version) implements Change {}

    default void write(ValueWriter writer) {
        switch (this) {
            case Code code -> MemberQuery.writeService(writer.octet(0), code.service).text(code.version)
                    .optionalText(code.baseline).texts(code.excluded);
            case Gray gray -> writer.octet(1).text(gray.item.toString()).number(gray.version);
            case Published one -> writer.octet(2).text(one.item.toString()).number(one.version);
        }
    }

    static Change read(ValueReader reader) {
        int offset = reader.offset();
        return switch (reader.octet("kind")) {
            case 0 -> new Code(MemberQuery.readService(reader), reader.text("version"), reader.optionalText("baseline"),
                    Set.copyOf(reader.texts("excluded")));
            case 1 -> new Gray(ServedReport.item(reader.text("item")), reader.number("version"));
            case 2 -> new Published(ServedReport.item(reader.text("item")), reader.number("version"));
            default -> throw reader.damaged("kind", offset, "an unknown kind of change");
        };
    }
}
