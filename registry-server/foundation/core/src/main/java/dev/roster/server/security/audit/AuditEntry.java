package dev.roster.server.security.audit;

import dev.roster.server.security.AuditSink.AuditChange;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An audited action or attempt. Texts are truncated to {@value #MAX_CHARACTERS} characters.
 *
 * @param at when, by the receiving member's clock, to the millisecond
 * @param member the member that received the request
 * @param caller the caller's name; the claimed name for a failed login
 * @param known whether the caller was authenticated
 * @param role the caller's role, empty if not authenticated
 * @param token id of the token that was used, null if none was
 * @param address address that the request came from
 * @param requestId id of the request, null outside of one
 * @param action object and verb
 * @param target what it was done to, by name
 * @param outcome {@code done}, or the code of the problem
 * @param changes the changes that were noted
 * @param allowedBy the role or grant that authorized it; null if it was denied, if no access check ran, and in entries
 *     that were stored before grants existed
 */
public record AuditEntry(Instant at, String member, String caller, boolean known, String role, @Nullable String token,
        String address, @Nullable String requestId, String action, Map<String, String> target, String outcome,
        List<AuditChange> changes, @Nullable String allowedBy) {

    /** Longest text of an entry. */
    static final int MAX_CHARACTERS = 256;

    /** The target key for the original time of a carried-forward entry; sorts before all real target names. */
    private static final String MADE_AT = "(at)";

    /** The target key for a priority above the ordinary, by which other members count the write. It is not shown. */
    private static final String PRIORITY = "(priority)";

    private static final int MAX_TARGETS = 20;

    /** The version for entries without {@code allowedBy}. Encodings are hashed, so they must never change. */
    private static final int WITHOUT_REASON = 1;

    private static final int VERSION = 2;

    /** Truncates long values. */
    public AuditEntry {
        at = at.truncatedTo(ChronoUnit.MILLIS);
        caller = cut(caller);
        address = cut(address);
        requestId = requestId == null ? null : cut(requestId);
        target = cut(target);
        allowedBy = allowedBy == null ? null : cut(allowedBy);
        changes = changes.isEmpty()
                ? List.of()
                : changes.stream()
                        .map(change -> new AuditChange(cut(change.what()), cut(change.before()), cut(change.after())))
                        .toList();
    }

    private static Map<String, String> cut(Map<String, String> target) {
        SortedMap<String, String> cut = new TreeMap<>();
        for (Map.Entry<String, String> entry : target.entrySet()) {
            if (cut.size() == MAX_TARGETS) {
                break;
            }
            cut.put(cut(entry.getKey()), cut(entry.getValue()));
        }
        return Collections.unmodifiableSortedMap(cut);
    }

    private static String cut(String text) {
        if (text.length() <= MAX_CHARACTERS) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 2)) ? MAX_CHARACTERS - 2 : MAX_CHARACTERS - 1;
        return text.substring(0, end) + "…";
    }

    /** Returns the entry as it is carried forward: with the current time, and the original time among its targets. */
    AuditEntry carriedOn(Instant now) {
        Map<String, String> marked = new TreeMap<>(target);
        marked.put(MADE_AT, at.toString());
        return with(now, marked);
    }

    AuditEntry withPriority(WritePriority priority) {
        if (priority == WritePriority.ORDINARY) {
            return this;
        }
        Map<String, String> marked = new TreeMap<>(target);
        marked.put(PRIORITY, priority.name());
        return with(at, marked);
    }

    /** Returns the priority of the write that it was {@linkplain #storedAs stored with}. */
    public WritePriority priority() {
        return WritePriority.valueOf(target.getOrDefault(PRIORITY, WritePriority.ORDINARY.name()));
    }

    /** Undoes {@code carriedOn} and {@code withPriority}. */
    AuditEntry asMade() {
        String madeAt = target.get(MADE_AT);
        Map<String, String> unmarked = new TreeMap<>(target);
        if (!unmarked.keySet().removeAll(List.of(MADE_AT, PRIORITY))) {
            return this;
        }
        try {
            return with(madeAt == null ? at : Instant.parse(madeAt), unmarked);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("the time " + madeAt + " is none", e);
        }
    }

    private AuditEntry with(Instant time, Map<String, String> targets) {
        return new AuditEntry(time, member, caller, known, role, token, address, requestId, action, targets, outcome,
                changes, allowedBy);
    }

    /** Returns the canonical encoding, which is what is hashed. */
    byte[] canonical() {
        ValueWriter writer = new ValueWriter(allowedBy == null ? WITHOUT_REASON : VERSION).instant(at).text(member)
                .text(caller).flag(known).text(role)
                .optionalText(token).text(address).optionalText(requestId).text(action).textMap(target).text(outcome)
                .count(changes.size());
        changes.forEach(change -> writer.text(change.what()).text(change.before()).text(change.after()));
        if (allowedBy != null) {
            writer.text(allowedBy);
        }
        return writer.toBytes();
    }

    /**
     * Returns the role of the user of an encoded entry, without decoding the rest of it. It is empty for anyone but a user,
     * and for the actions to leave out.
     */
    static String roleOfUser(Value canonical, Predicate<String> isLeftOut) {
        ValueReader reader = new ValueReader(canonical, VERSION);
        reader.instant("at");
        reader.text("member");
        if (Caller.isApplication(reader.text("caller")) || !reader.flag("known")) {
            return "";
        }
        String role = reader.text("role");
        reader.optionalText("token");
        reader.text("address");
        reader.optionalText("requestId");
        return isLeftOut.test(reader.text("action")) ? "" : role;
    }

    /** Decodes the canonical encoding. */
    static AuditEntry read(byte[] canonical) {
        ValueReader reader = new ValueReader(canonical, VERSION);
        Instant at = reader.instant("at");
        String member = reader.text("member");
        String caller = reader.text("caller");
        boolean known = reader.flag("known");
        String role = reader.text("role");
        String token = reader.optionalText("token");
        String address = reader.text("address");
        String requestId = reader.optionalText("requestId");
        String action = reader.text("action");
        Map<String, String> target = reader.textMap("target");
        String outcome = reader.text("outcome");
        int count = reader.count("changes");
        List<AuditChange> changes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            changes.add(new AuditChange(reader.text("what"), reader.text("before"), reader.text("after")));
        }
        String allowedBy = reader.version() == WITHOUT_REASON ? null : reader.text("allowedBy");
        reader.end();
        return new AuditEntry(at, member, caller, known, role, token, address, requestId, action, target, outcome,
                changes, allowedBy);
    }

    /** Returns the entry that was stored with a change; empty for any other key. */
    public static Optional<AuditEntry> storedAs(KeyValue stored) {
        return AuditKeys.PENDING.contains(stored.key())
                ? Optional.of(read(stored.value().toBytes()))
                : Optional.empty();
    }
}
