/** Kubernetes' own programs, unmodified, with Roster in place of etcd. */
@NullMarked
package dev.roster.system.kubernetes;

import org.jspecify.annotations.NullMarked;
