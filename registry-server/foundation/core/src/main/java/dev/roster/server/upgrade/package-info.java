/**
 * Takes a cluster from an earlier data version to that of this release. Apart from backups, only this package asks for
 * the data version; see docs/internals/store.md.
 */
@NullMarked
package dev.roster.server.upgrade;

import org.jspecify.annotations.NullMarked;
