package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The variants of a flag that has just one for true and one for false. */
record OnOff(String on, String off) {

    static Optional<OnOff> of(Flag flag) {
        Map<Object, String> names = new HashMap<>();
        flag.variants().forEach((name, value) -> names.put(value, name));
        String on = names.get(true);
        String off = names.get(false);
        return on == null || off == null || flag.variants().size() != 2
                ? Optional.empty()
                : Optional.of(new OnOff(on, off));
    }

    /** Returns them only if the flag is off for everyone even while it is enabled. */
    static Optional<OnOff> ifAlwaysOff(Flag flag) {
        return of(flag).filter(names -> names.off.equals(flag.defaultVariant()) && Operation.branches(flag).isEmpty());
    }
}
