/** Commands for access, manifests, keys of secrets and the cluster. */
@NullMarked
package dev.roster.cli.admin;

import org.jspecify.annotations.NullMarked;
