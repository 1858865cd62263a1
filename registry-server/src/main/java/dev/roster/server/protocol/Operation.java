package dev.roster.server.protocol;

import dev.roster.server.security.Role;

/**
 * One kind of call of a protocol, as far as the {@link CallPipeline} has to know it. Made once, by the factories.
 *
 * @param name in metrics, such as {@code kv.put}; never made of what a caller sends
 * @param trace what the audit log tells of it
 * @param action object and verb in the audit log, empty if that tells nothing
 * @param role what a token is said to be used as; rights are checked by the features
 * @param isLasting see {@link #lasting}
 * @param isOpen see {@link #open}
 * @param isBlocking see {@link #blocking}
 */
public record Operation(String name, Trace trace, String action, Role role, boolean isLasting, boolean isOpen,
        boolean isBlocking) {

    /** What the audit log tells of a call; each is described at the factory of its name. */
    public enum Trace {
        READ, UNAUDITED, WRITE, AUDITED
    }

    /** Returns one that changes nothing. The store refuses it if it tries. */
    public static Operation read(String name) {
        return new Operation(name, Trace.READ, "", Role.READER, false, false, false);
    }

    /** Returns one that needs no entry, since it happens all the time and by itself, as heartbeats do. */
    public static Operation unaudited(String name) {
        return new Operation(name, Trace.UNAUDITED, "", Role.APPLICATION, false, false, false);
    }

    /** Returns an ordinary write, which is {@linkplain AuditDetail summed up} unless the operator wants each. */
    public static Operation write(String name, String action) {
        return new Operation(name, Trace.WRITE, action, Role.APPLICATION, false, false, false);
    }

    /** Returns one of which every call has an entry. A flood of them is summed up too, unless it {@link #needs} an admin. */
    public static Operation audited(String name, String action) {
        return new Operation(name, Trace.AUDITED, action, Role.EDITOR, false, false, false);
    }

    /** Returns the same as a stream or long poll: it ends when its caller loses a right or the member stops. */
    public Operation lasting() {
        return new Operation(name, trace, action, role, true, isOpen, isBlocking);
    }

    /** Returns the same for everybody: who would be refused for lack of credentials is a caller without rights. */
    public Operation open() {
        return new Operation(name, trace, action, role, isLasting, true, isBlocking);
    }

    /** Returns the same with a thread of its own, on which its work may wait. */
    public Operation blocking() {
        return new Operation(name, trace, action, role, isLasting, isOpen, true);
    }

    /** Returns the same with another {@link #role}; that of an admin stands for what belongs to no namespace. */
    public Operation needs(Role needed) {
        return new Operation(name, trace, action, needed, isLasting, isOpen, isBlocking);
    }
}
