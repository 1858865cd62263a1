/** The rules and the dashboard in {@code helm/roster/monitoring}, with a real Prometheus that scrapes real servers. */
@NullMarked
package dev.roster.system.monitoring;

import org.jspecify.annotations.NullMarked;
