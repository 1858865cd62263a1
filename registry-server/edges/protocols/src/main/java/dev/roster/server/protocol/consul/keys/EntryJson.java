package dev.roster.server.protocol.consul.keys;

import dev.roster.server.kv.consul.Entry;
import dev.roster.server.kv.consul.Step;
import dev.roster.server.kv.consul.TransactionResult;
import dev.roster.server.protocol.consul.ConsulError;
import tools.jackson.core.JsonGenerator;

/** Formats entries and failed steps as Consul does. Clients match parts of these messages. */
final class EntryJson {

    private EntryJson() {}

    static void write(JsonGenerator json, Entry entry) {
        Entry.Attributes attributes = entry.attributes();
        json.writeStartObject().writeNumberProperty("LockIndex", attributes.lockIndex()).writeStringProperty("Key",
                entry.key());
        json.writeName("Flags").writeNumber(Long.toUnsignedString(attributes.flags()));
        byte[] value = entry.bytes();
        if (value.length == 0) {
            json.writeNullProperty("Value");
        } else {
            json.writeBinaryProperty("Value", value);
        }
        if (!attributes.session().isEmpty()) {
            json.writeStringProperty("Session", attributes.session());
        }
        json.writeNumberProperty("CreateIndex", entry.created()).writeNumberProperty("ModifyIndex", entry.modified())
                .writeEndObject();
    }

    /** Rejects a request whose values have too many bytes. */
    static void checkSize(long bytes) {
        if (bytes > Entry.MAX_VALUE_BYTES) {
            throw new ConsulError(413,
                    "Value exceeds " + Entry.MAX_VALUE_BYTES + " byte limit: the request has " + bytes);
        }
    }

    static String explain(Step step, TransactionResult.Failure failure) {
        if (failure.reason() == TransactionResult.Reason.NO_SESSION) {
            return step.session().isEmpty() ? "missing session" : "invalid session " + quoted(step.session());
        }
        String key = "key " + quoted(step.key());
        Entry found = failure.found();
        return switch (step.verb()) {
            case CAS -> "failed to set " + key + ", index is stale";
            case DELETE_CAS -> "failed to delete " + key + ", index is stale";
            case LOCK -> "failed to lock " + key
                    + (failure.reason() == TransactionResult.Reason.LOCK_DELAY
                            ? " due to lock delay"
                            : ", lock is already held");
            case UNLOCK -> "failed to unlock " + key + ", lock isn't held, or is held by another session";
            case CHECK_INDEX -> found == null
                    ? "failed to check index, " + key + " doesn't exist"
                    : "failed index check for " + key + ", current modify index " + found.modified() + " != "
                            + Long.toUnsignedString(step.index());
            case CHECK_SESSION -> found == null
                    ? "failed to check session, " + key + " doesn't exist"
                    : "failed session check for " + key + ", current session " + quoted(found.attributes().session())
                            + " != " + quoted(step.session());
            default -> key + (found == null ? " doesn't exist" : " exists");
        };
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }
}
