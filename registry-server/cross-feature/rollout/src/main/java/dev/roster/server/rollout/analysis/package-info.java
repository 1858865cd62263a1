/**
 * Judges a change by real requests: one analysis for gray releases, canaries and plain publications.
 *
 * <p>Instances report the requests that they serve, with the versions of their code and items. The reports stay in the
 * memory of the member that received them. A query divides them into the candidate, which has the change, and the
 * baseline, and gathers both from all members. Times travel as ages, so the members' clocks need not agree. A member that
 * stops leaves a smaller but still valid sample.
 *
 * <p>{@link dev.roster.server.rollout.analysis.Limits} compares two sets of counts.
 * {@link dev.roster.server.rollout.analysis.Analysis} chooses which ones to compare, because the two sides report
 * independently, and a failure may begin at any time.
 */
@NullMarked
package dev.roster.server.rollout.analysis;

import org.jspecify.annotations.NullMarked;
