package dev.roster.server.protocol;

import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;

/**
 * One kind of call of a protocol, as the {@link CallPipeline} needs to know it.
 *
 * @param name the metric tag, such as {@code kv.put}; never built from client input
 * @param action object and verb in the audit log, empty if the call is not audited
 * @param role the role recorded as the use of a token; the features check rights
 */
public record Operation(String name, Trace trace, String action, Role role, boolean isLasting, boolean isOpen,
        boolean isBlocking, WritePriority priority) {

    /** How a call is audited; see the factory method of the same name. */
    public enum Trace {
        READ, UNAUDITED, WRITE, AUDITED
    }

    /** A call that changes nothing. The store rejects it if it tries. */
    public static Operation read(String name) {
        return new Operation(name, Trace.READ, "", Role.READER, false, false, false, WritePriority.ORDINARY);
    }

    /** A frequent automatic write without an audit entry, such as a heartbeat. */
    public static Operation unaudited(String name) {
        return new Operation(name, Trace.UNAUDITED, "", Role.APPLICATION, false, false, false, WritePriority.ORDINARY);
    }

    /** An ordinary write, {@linkplain AuditDetail summarized} in the audit log by default. */
    public static Operation write(String name, String action) {
        return new Operation(name, Trace.WRITE, action, Role.APPLICATION, false, false, false, WritePriority.ORDINARY);
    }

    /** A write with its own audit entry. A flood is summarized, unless the operation {@link #needs} an admin. */
    public static Operation audited(String name, String action) {
        return new Operation(name, Trace.AUDITED, action, Role.EDITOR, false, false, false, WritePriority.ORDINARY);
    }

    /** Marks a stream or long poll. It ends when its caller loses a right or the member stops. */
    public Operation lasting() {
        return new Operation(name, trace, action, role, true, isOpen, isBlocking, priority);
    }

    /** Admits a client without credentials as a caller without rights. */
    public Operation open() {
        return new Operation(name, trace, action, role, isLasting, true, isBlocking, priority);
    }

    /** Returns whether it only opens, keeps or closes a connection: no other write is open to every client. */
    boolean isHandshake() {
        return isOpen && trace == Trace.UNAUDITED;
    }

    /** Runs the work on its own thread, where it may block. */
    public Operation blocking() {
        return new Operation(name, trace, action, role, isLasting, isOpen, true, priority);
    }

    /** Sets the {@link #role}. The admin role marks an operation that belongs to no namespace. */
    public Operation needs(Role needed) {
        return new Operation(name, trace, action, needed, isLasting, isOpen, isBlocking, priority);
    }

    public Operation prioritized(WritePriority declared) {
        return new Operation(name, trace, action, role, isLasting, isOpen, isBlocking, declared);
    }
}
