/** The endpoints for the reports of Kubernetes controllers. */
@NullMarked
package dev.roster.server.api.kubernetes;

import org.jspecify.annotations.NullMarked;
