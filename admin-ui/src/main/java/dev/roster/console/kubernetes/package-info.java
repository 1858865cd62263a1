/** The state of Kubernetes controllers, and the rollouts of Deployments, as parts of other pages. */
@NullMarked
package dev.roster.console.kubernetes;

import org.jspecify.annotations.NullMarked;
