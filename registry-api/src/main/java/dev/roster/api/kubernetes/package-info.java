/** What Kubernetes controllers report about themselves and about the Deployments that they restart. */
@NullMarked
package dev.roster.api.kubernetes;

import org.jspecify.annotations.NullMarked;
