/**
 * Bulk transfer of items: imports from archives of Roster and other products, exports, and namespace copies.
 *
 * <p>The entry points are {@link dev.roster.server.config.transfer.ConfigImports},
 * {@link dev.roster.server.config.transfer.ConfigExports} and {@link dev.roster.server.config.transfer.ImportRuns}. An
 * import becomes item changes that are committed in one transaction; {@code config} creates the versions. No HTTP and
 * no file system: an archive is a byte array.
 *
 * <p>Keys: {@code config/import/<lease>/<part>} while a transaction is prepared that is too large for one command; see
 * {@link dev.roster.server.store.LargeTxn}.
 *
 * <p>Archives are untrusted. Each is read completely, within {@link dev.roster.server.config.transfer.ImportLimits},
 * before anything is decided.
 */
@NullMarked
package dev.roster.server.config.transfer;

import org.jspecify.annotations.NullMarked;
