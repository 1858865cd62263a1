/**
 * A member's decoded copy of the registry of a namespace, for protocols that respond on a connection's I/O thread.
 *
 * <p>Offers {@link dev.roster.server.registry.index.RegistryIndexes}. Only reads the store, and knows no protocol. Its
 * maps are persistent: a change copies one path of a tree, so a snapshot costs nothing and readers take no lock.
 *
 * <h2>Design</h2>
 *
 * <p>All protocols share one instance record. Its optional origin holds what Roster has no field or room for, since
 * clients expect back what they registered. {@code ForeignNames} maps names that do not fit.
 *
 * <p>Each member keeps one decoded index for each namespace that these protocols serve. It follows the history of the
 * store, and is rebuilt when that is gone. Its maps are persistent trees (PCollections), so a reader holds one revision
 * without a lock or a copy.
 *
 * <p>Rejected alternatives: A registry for each protocol needs health, drain, quotas and the console again, and copies
 * between the registries. Wider forms for all names would break what the released API promises of names in paths.
 * Reading the store for each call decodes every instance again, and cannot find one by Consul's check id.
 *
 * <p>The index counts against the store's limit. Removals leave no key, so a new index treats every service as changed:
 * a blocking query may return early once, and Eureka clients fetch everything until the member has a full window of
 * changes.
 */
@NullMarked
package dev.roster.server.registry.index;

import org.jspecify.annotations.NullMarked;
