package dev.roster.cli.admin;

import dev.roster.api.cluster.ClusterSpace;
import dev.roster.api.cluster.SpaceUse;
import dev.roster.internal.Sizes;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints what takes the space of the store. */
final class SpaceText {
    static final int MAX_ROWS = 100;

    private static final String ROW = "%n%10s %10s  %s";

    private SpaceText() {}

    static String of(ClusterSpace space, int rows) {
        return "The store holds %s of %s (%d %%).".formatted(Sizes.text(space.bytes()),
                Sizes.text(space.maxBytes()), space.bytes() * 100 / space.maxBytes())
                + (space.full() ? " It is full, and rejects data that keeps growing." : "")
                + (space.diskFull() ? " The disk of this member is nearly full." : "")
                + table("NAMESPACE", space.namespaces(), rows, use -> Objects.toString(use.namespace()))
                + table("APPLICATION", space.applications(), rows, use -> use.namespace() + "/" + use.name())
                + table("DATA", space.users(), rows,
                        use -> (use.kind().equals("other") ? "" : use.kind() + " ")
                                + (use.namespace() == null ? "" : use.namespace() + "/") + use.name());
    }

    private static String table(String title, List<SpaceUse> uses, int rows, Function<SpaceUse, String> name) {
        return uses.isEmpty()
                ? ""
                : System.lineSeparator() + ROW.formatted("SIZE", "HISTORY", title) + uses.stream().limit(rows)
                        .map(use -> ROW.formatted(Sizes.text(use.bytes()),
                                use.historyBytes() == 0 ? "-" : Sizes.text(use.historyBytes()), name.apply(use)))
                        .collect(Collectors.joining());
    }
}
