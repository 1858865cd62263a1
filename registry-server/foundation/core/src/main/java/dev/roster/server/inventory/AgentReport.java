package dev.roster.server.inventory;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import org.jspecify.annotations.Nullable;

/**
 * What an agent reports about itself. Rejects bad values with {@link InvalidArgumentException}. A count is null if the
 * agent does not have that task.
 *
 * @param troubles how many problems its health endpoint lists
 * @param stopped whether this is its last report
 */
public record AgentReport(String host, int port, @Nullable String version, int cachedResponses,
        @Nullable Integer dnsServices, @Nullable Integer instances, @Nullable Integer files, int troubles,
        boolean stopped) {
    private static final int MAX_HOST = 253;
    private static final int MAX_VERSION = 64;
    private static final int MAX_PORT = 65_535;

    public AgentReport {
        checkText("host", host, MAX_HOST);
        InvalidArgumentException.checkRange("port", port, 1, MAX_PORT);
        if (version != null) {
            checkText("version", version, MAX_VERSION);
        }
        checkCount("cachedResponses", cachedResponses);
        checkCount("dnsServices", dnsServices);
        checkCount("instances", instances);
        checkCount("files", files);
        checkCount("troubles", troubles);
    }

    private static void checkText(String field, @Nullable String text, int most) {
        if (text == null || text.isEmpty() || text.length() > most
                || !text.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new InvalidArgumentException(field, text, "1 to " + most + " ASCII characters without spaces");
        }
    }

    private static void checkCount(String field, @Nullable Integer count) {
        if (count != null && count < 0) {
            throw new InvalidArgumentException(field, count, "0 or more");
        }
    }

    void write(ValueWriter writer) {
        writer.text(host).number(port).optionalText(version).number(cachedResponses).number(orAbsent(dnsServices))
                .number(orAbsent(instances)).number(orAbsent(files)).number(troubles).flag(stopped);
    }

    static AgentReport read(ValueReader reader) {
        return new AgentReport(reader.text("host"), Math.toIntExact(reader.number("port")),
                reader.optionalText("version"), Math.toIntExact(reader.number("cachedResponses")),
                optional(reader.number("dnsServices")), optional(reader.number("instances")),
                optional(reader.number("files")), Math.toIntExact(reader.number("troubles")), reader.flag("stopped"));
    }

    private static int orAbsent(@Nullable Integer count) {
        return count == null ? -1 : count;
    }

    private static @Nullable Integer optional(long count) {
        return count < 0 ? null : Integer.valueOf(Math.toIntExact(count));
    }
}
