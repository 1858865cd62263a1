/**
 * Background jobs. A {@link dev.roster.server.job.Job} declares what runs, how often and on which members, and the
 * {@link dev.roster.server.job.JobScheduler} runs all of them. Features do not depend on this package: their
 * configuration declares their jobs.
 */
@NullMarked
package dev.roster.server.job;

import org.jspecify.annotations.NullMarked;
