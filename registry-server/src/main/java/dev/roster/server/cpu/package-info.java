/**
 * Work that takes long for the processors, on a few threads of its own, so that everything else is answered meanwhile.
 *
 * <p>Offers {@link dev.roster.server.cpu.FairCpuExecutor}. Requests run on virtual threads, which leave the processor only when they
 * wait: two documents that take seconds to read would hold up everybody on a machine with two processors. Platform threads
 * share the processors with the others. Knows neither requests nor what is worked on.
 */
@NullMarked
package dev.roster.server.cpu;

import org.jspecify.annotations.NullMarked;
