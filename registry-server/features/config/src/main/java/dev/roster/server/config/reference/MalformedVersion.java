package dev.roster.server.config.reference;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.store.ReadView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version with a malformed reference. Writes reject those, so it was published before its store was bound. */
record MalformedVersion(ItemKey item, long version) {
    private static final Pattern SUBJECT = Pattern.compile("([^{ ]+) version (\\d+)");

    /** Returns the failures of such versions that clients can still get. */
    static Map<MalformedVersion, StoreFailure> delivered(ReadView view, StoreState state) {
        Map<MalformedVersion, StoreFailure> all = new LinkedHashMap<>();
        state.failures().forEach((subject, failure) -> {
            Matcher parts = SUBJECT.matcher(subject);
            if (parts.matches()) {
                all.put(new MalformedVersion(new ItemKey(state.namespace(), new ItemName(parts.group(1))),
                        Long.parseLong(parts.group(2))), failure);
            }
        });
        ConfigView config = new ConfigView(view);
        all.keySet().removeIf(one -> config.grayVersion(one.item).orElse(0) != one.version
                && config.findLast(one.item).filter(last -> last.version() == one.version).isEmpty());
        return all;
    }

    /** Returns its name among the failures of a {@link StoreState}. */
    String subject() {
        return item.name().value() + " version " + version;
    }

    ReferenceStatus status(String store, StoreFailure failure) {
        return new ReferenceStatus(item.name().value(), "{" + store + "} in version " + version, store,
                ReferenceStatus.State.UNRESOLVED, null, 0, failure);
    }
}
