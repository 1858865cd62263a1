/**
 * The {@link dev.roster.server.admission.AdmissionPipeline} that every call passes, and the limits it applies.
 *
 * <h2>Design</h2>
 *
 * <p>An edge describes its call as a {@code Call}, takes it through the {@code AdmissionPipeline}, and translates the
 * result to its wire form. The pipeline has no Spring or servlet types and never blocks. The edges differ only in the
 * call's {@code Policy}:
 * <ul>
 * <li>1. Caller. Servlet, direct write: the servlet filter may block; a shortcut passes an unknown caller on to it.
 *     Cached read: as a direct write. Foreign protocol: cached; verified on another thread.
 * <li>2. Catch-up. Servlet, direct write: reads, except diagnostics. Cached read: yes. Foreign protocol: reads, except
 *     open ones.
 * <li>3. Quota. Servlet, direct write: caller and namespace. Cached read: only if linearizable. Foreign protocol:
 *     requests or streams; open calls count for the caller only.
 * <li>4. Audit context. Servlet, direct write: {@code @Audited}, {@code @NotAudited}. Cached read: none. Foreign
 *     protocol: by {@code Operation}.
 * <li>5. Role. Servlet, direct write: {@code @RequiresRole}. Cached read: reader. Foreign protocol: left to the
 *     feature.
 * <li>6. {@code AdmissionCheck} beans. Servlet, direct write: yes. Cached read: yes. Foreign protocol: yes.
 * <li>7. Token use. Servlet, direct write: yes. Cached read: yes. Foreign protocol: if the caller has the role.
 * <li>8. After the work. Servlet, direct write: audit entry, quota released. Cached read: quota released. Foreign
 *     protocol: audit entry or summary, quota released.
 * </ul>
 *
 * <p>Steps 5 and 6 run inside the audit context, so a denied write is audited. A call rejected before step 4 is not, so
 * overload does not flood the log. All edges map exceptions by one {@code ProblemTable}.
 *
 * <p>The edge keeps what depends on the transport: reading credentials, cross-site rules, body memory, and its timer
 * ({@code http.server.requests} or {@code roster.protocol.calls}), which also counts requests that never reach the
 * pipeline.
 *
 * <p>Rejected alternatives: Servlet filters foreverything cost more than a heartbeat or an etcd call itself. A chain of
 * stages that wraps the work does not fit Spring's interceptors, which are called before and after a handler, or
 * protocol calls that finish on another thread.
 *
 * <p>A new rule is one {@code AdmissionCheck} bean; {@code EveryEdgeTest} shows that it reaches each edge.
 * {@code ServletChainTest} fails when a filter or interceptor is added. A check must not block, and runs twice for a
 * request that a shortcut admits and then passes on. It sees a stream once, when it opens, and sees only the namespace
 * in the path or of the connection, not those in a body. DNS, which admits by network, and Actuator do not pass the
 * pipeline.
 *
 * <p>Quotas on instances are counted periodically, so a flood can exceed one for two seconds. Items are counted
 * exactly, and keys before each write, so concurrent writes can exceed that quota. Large responses and unread key
 * events count as body memory, of which one caller may use half.
 */
@NullMarked
package dev.roster.server.admission;

import org.jspecify.annotations.NullMarked;
