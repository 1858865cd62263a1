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
 *
 * <p>A copy does not reveal whether a secret is equal in a target whose secrets the caller may not read: such an item
 * counts as different.
 *
 * <p>{@code FileNames} decides which item a file is. {@link dev.roster.server.config.transfer.FileDocuments} gives the
 * same reading to clients that publish item by item.
 *
 * <h2>Consul exports</h2>
 *
 * <p>A key that ends in {@code /data} is a document. Without {@code --format}, lines like {@code key: value} mean YAML
 * and {@code key=value} means properties; a mix is malformed. A key such as {@code config/orders-prod.yml} is a file.
 * All others are properties, with dots for slashes; those of an application become one item. Keys outside the prefix,
 * folders and flags are ignored; values that are no text are malformed, and so is a property whose value looks like a
 * document.
 *
 * <h2>Nacos exports</h2>
 *
 * <p>Exports of Nacos 2 and 3 ({@code .metadata.yml}) and of Nacos 1 ({@code .meta.yml}, or no such file when no
 * configuration names an application) are read. The layout is that of {@code ConfigController} and
 * {@code ConfigMetadata} in alibaba/nacos 1.4, 2.5 and 3. An export of Nacos 1 without {@code .meta.yml} is known by a
 * group named {@code DEFAULT_GROUP} or {@code …_GROUP}; if there is none, say {@code --source=nacos}. It does not tell
 * types: data ids without an extension are text, unless {@code --format} says otherwise.
 * <ul>
 * <li>{@code DEFAULT_GROUP/orders.yaml}: {@code orders}, format {@code yaml}
 * <li>{@code DEFAULT_GROUP/orders-prod.properties}: {@code orders-prod}, format {@code properties}
 * <li>{@code SHARED/limits} of type {@code json}: {@code SHARED.limits}, format {@code json}
 * <li>{@code SHARED/flow-rules} of type {@code json} that is a list, as rules of Sentinel are:
 *     {@code SHARED.flow-rules}, format {@code text}: a list holds no properties
 * <li>{@code welcome.html}, types {@code html} and {@code text} without an extension: format {@code text};
 *     {@code welcome.html} keeps its name
 * <li>{@code desc}: description of the item
 * </ul>
 *
 * <p>The type in {@code .metadata.yml} takes precedence over the extension, except for {@code text}, which is Nacos'
 * default. Application names are not imported.
 *
 * <h2>Apollo exports</h2>
 *
 * <p>The layout is {@code owner/appId/ENV/appId+cluster+namespace}, as written by Apollo 2's
 * {@code ConfigsExportService} and {@code ConfigFileUtils}. Each file is a JSON list of entries, from which the
 * document is rebuilt with its comments. Files of Apollo 1 hold the documents themselves. Metadata files are read only
 * to find public namespaces.
 */
@NullMarked
package dev.roster.server.config.transfer;

import org.jspecify.annotations.NullMarked;
