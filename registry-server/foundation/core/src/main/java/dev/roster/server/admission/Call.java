package dev.roster.server.admission;

import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import org.jspecify.annotations.Nullable;

/**
 * A call as an edge describes it to the {@link AdmissionPipeline}.
 *
 * @param protocol {@link #API}, or the label of a foreign protocol
 * @param operation the path pattern of an API handler, or the name of a protocol's operation
 * @param caller null for a request without credentials to an open endpoint of the API
 * @param namespace as the client sent it; validated together with the role
 */
public record Call(String protocol, String operation, @Nullable Caller caller, @Nullable String namespace,
        Policy policy) {

    public static final String API = "api";

    /** The rules of a call. The audit action is empty for writes without an entry, and null if writes are denied. */
    public record Policy(Kind kind, Quota quota, Role role, RoleCheck roleCheck, @Nullable String action,
            WritePriority priority) {
        public Policy(Kind kind, Quota quota, Role role, RoleCheck roleCheck, @Nullable String action) {
            this(kind, quota, role, roleCheck, action, WritePriority.ORDINARY);
        }
    }

    /** Only a {@code READ} is rejected until the member has caught up. Probes and diagnostics are {@code STATUS}. */
    public enum Kind {
        READ, WRITE, STATUS
    }

    /** The limits that a call counts against: requests or streams of caller and namespace, or of the caller only. */
    public enum Quota {
        REQUEST, STREAM, CALLER, NONE
    }

    /** Where the caller needs the role. Features always check the individual objects as well. */
    public enum RoleCheck {
        /** In the call's namespace; globally if it has none. */
        REQUIRED,
        /** In the call's namespace; in any namespace if it has none. */
        ANYWHERE,
        /** Left to the feature. The role is only recorded as a use of the token. */
        BY_FEATURE, NONE
    }
}
