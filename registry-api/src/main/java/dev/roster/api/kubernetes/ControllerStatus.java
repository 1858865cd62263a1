package dev.roster.api.kubernetes;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What Roster knows about the controller of a Kubernetes cluster.
 *
 * @param cluster the name of the cluster
 * @param reportedBy the user or application that sent the report
 * @param silentSince approximately when the last report arrived; null while the controller keeps reporting
 * @param report its last report, without what the caller may not read
 */
public record ControllerStatus(String cluster, String reportedBy, @Nullable Instant silentSince,
        ControllerReport report) {}
