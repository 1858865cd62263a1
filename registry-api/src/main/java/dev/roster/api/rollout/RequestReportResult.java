package dev.roster.api.rollout;

import java.time.Duration;

/**
 * The response to a report of served requests or of configuration.
 *
 * @param interval when the next report is due; short while a change of the service is being judged
 */
public record RequestReportResult(Duration interval) {}
