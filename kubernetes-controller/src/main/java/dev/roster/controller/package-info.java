/**
 * The Kubernetes controller: a process of its own that uses only the public APIs of Roster and Kubernetes.
 *
 * <p>Watches only trigger work. Each reconciliation reads Roster linearizably, compares, and writes the difference, so a
 * lost event or a new leader needs no special handling. Something is deleted only after a successful read has shown that
 * its source is gone; a failed read, a denial or a list that grants may have filtered never counts as that.
 *
 * <p>No content of an item, ConfigMap or Secret is kept in memory, and only a fixed number is in transfer at a time.
 *
 * <p>Exported instances are persistent rather than leased, so that they outlive an outage of the controller. What it
 * writes into Kubernetes is chosen in its settings rather than by custom resources, so that the chart can derive the
 * narrowest roles from them.
 */
@NullMarked
package dev.roster.controller;

import org.jspecify.annotations.NullMarked;
