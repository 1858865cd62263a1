/**
 * Runs CPU-heavy work on a few dedicated threads, so that other requests are still served.
 *
 * <p>The entry point is {@link dev.roster.server.cpu.FairCpuExecutor}. Requests run on virtual threads, which yield
 * only when they block: two documents that take seconds to parse would stall all requests on a two-core machine.
 * Platform threads are time-sliced instead. Independent of requests and of the work itself.
 */
@NullMarked
package dev.roster.server.cpu;

import org.jspecify.annotations.NullMarked;
