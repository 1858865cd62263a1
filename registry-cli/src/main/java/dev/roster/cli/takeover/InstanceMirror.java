package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import dev.roster.cli.takeover.ForeignRegistry.Entry;
import dev.roster.cli.takeover.ForeignRegistry.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Mirrors the available instances of one registry into another.
 *
 * @param source null to remove all copies
 * @param place the target's display name
 */
record InstanceMirror(@Nullable ForeignRegistry source, ForeignRegistry target, String place) implements Mirror {

    /** Removals come last, so that a service whose instances were replaced is never empty. */
    @Override
    public List<Step> plan() throws Refused {
        Listing shown = source == null ? new Listing(List.of(), false) : source.read();
        Map<String, Entry> wanted = byName(shown.entries(), false);
        List<Entry> present = target.read().entries();
        Set<String> moved = byName(present, false).keySet();
        wanted.keySet().removeAll(moved);
        Map<String, Entry> copies = byName(present, true);
        List<Step> steps = new ArrayList<>();
        wanted.forEach((name, instance) -> {
            Entry copy = copies.remove(name);
            if (copy == null || !copy.digest().equals(instance.digest())) {
                steps.add(new Step((copy == null ? "add " : "update ") + name + " at " + place,
                        () -> target.register(instance)));
            }
        });
        // Consul lists no instances to a token without read access. Nor does a Eureka that has just started.
        if (shown.isBlank() && copies.keySet().retainAll(moved)) {
            steps.add(new Step("keep the copies at " + place + ": the other server shows no instances at all. "
                    + "Check the rights of its token; if it is really empty, run with --remove", null));
        }
        copies.forEach(
                (name, copy) -> steps.add(new Step("remove " + name + " at " + place, () -> target.remove(copy))));
        return steps;
    }

    @Override
    public void renew() throws Refused {
        target.renewCopies();
    }

    private static Map<String, Entry> byName(List<Entry> entries, boolean copies) {
        return entries.stream().filter(entry -> entry.isCopy() == copies)
                .collect(Collectors.toMap(Entry::name, entry -> entry, (first, second) -> first, TreeMap::new));
    }
}
