package dev.roster.server.rollout.analysis;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A valid report of served requests.
 *
 * @param process not null if the instance has just started
 */
record ServedReport(String instance, @Nullable String process, Cohort cohort, Duration period, CallCounts counts,
        int consecutiveErrors) {

    private static final int MAX_ID_CHARACTERS = 256;
    private static final int MAX_VERSION_CHARACTERS = 1024;
    private static final Duration MAX_PERIOD = Duration.ofMinutes(1);

    /** Validates a request, and leaves out the items that the caller may not read. */
    static ServedReport of(Caller caller, RequestReportRequest request) {
        Duration period = request.period();
        if (period == null || period.isNegative()) {
            throw new InvalidArgumentException("period", period, "the time since the last report, such as PT1S");
        }
        Map<String, Long> reported = Objects.requireNonNullElse(request.items(), Map.of());
        InvalidArgumentException.checkRange("items", reported.size(), 0, RequestReportRequest.MAX_ITEMS);
        List<String> last = Objects.requireNonNullElse(request.changed(), List.of());
        InvalidArgumentException.checkRange("changed", last.size(), 0, RequestReportRequest.MAX_ITEMS);
        Map<ItemKey, Long> items = new HashMap<>();
        Set<ItemKey> changed = new HashSet<>();
        reported.forEach((name, version) -> {
            ItemKey item = item(name);
            if (version == null || version < 0) {
                throw new InvalidArgumentException("items", version, "the number of a version, or 0 for none");
            }
            if (version > 0 && caller.may(Role.READER, item.place())) {
                items.put(item, version);
                if (last.contains(name)) {
                    changed.add(item);
                }
            }
        });
        int consecutiveErrors = count(request.consecutiveErrors());
        InvalidArgumentException.checkRange("consecutiveErrors", consecutiveErrors, 0, Integer.MAX_VALUE);
        String version = Objects.requireNonNullElse(request.version(), "");
        if (version.length() > MAX_VERSION_CHARACTERS) {
            throw new InvalidArgumentException("version", version, "at most " + MAX_VERSION_CHARACTERS + " characters");
        }
        return new ServedReport(id("instance", request.instance()),
                request.process() == null ? null : id("process", request.process()),
                new Cohort(version, Map.copyOf(items), Set.copyOf(changed)),
                period.compareTo(MAX_PERIOD) > 0 ? MAX_PERIOD : period,
                CallCounts.of("", count(request.errors()), count(request.clientErrors()), count(request.timeouts()),
                        request.latencies()),
                consecutiveErrors);
    }

    /** Parses {@code namespace/item}. */
    static ItemKey item(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2 || !NamespaceName.isValid(parts[0]) || !ItemName.isValid(parts[1])) {
            throw new InvalidArgumentException("items", text, "names such as default/orders");
        }
        return new ItemKey(new NamespaceName(parts[0]), new ItemName(parts[1]));
    }

    private static String id(String field, @Nullable String id) {
        if (id == null || id.isBlank() || id.length() > MAX_ID_CHARACTERS
                || id.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidArgumentException(field, id, "1 to " + MAX_ID_CHARACTERS + " printable characters");
        }
        return id;
    }

    private static int count(@Nullable Integer count) {
        return count == null ? 0 : count;
    }
}
