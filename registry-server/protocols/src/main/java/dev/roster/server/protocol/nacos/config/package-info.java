/**
 * Configuration for Nacos' clients and scripts, by gRPC and HTTP. What a name means and who may do what is decided in
 * {@code config.nacos}.
 *
 * <h2>Calls</h2>
 * <ul>
 * <li>{@code getConfig}, {@code getConfigAndSignListener}: Any member shows every acknowledged change. Without a leader
 *     the call fails, and the client uses its snapshot.
 * <li>{@code addListener}, {@code removeListener}: Clients 1.x poll, later ones get pushes. Edits in the console,
 *     rollbacks and commits in Git arrive too.
 * <li>{@code publishConfig}: Makes the next version, unless nothing would change.
 * <li>{@code publishConfigCas}: Returns {@code false} if the content has another md5. As in Nacos, it creates a
 *     configuration that does not exist.
 * <li>{@code removeConfig}: Deletes the item. Its history stays.
 * <li>{@code fuzzyWatch}, {@code fuzzyWatchWithGroupKeys}, {@code cancelFuzzyWatch}: Report added and removed names.
 *     {@code *} stands for any text.
 * </ul>
 *
 * <h2>Names</h2>
 *
 * <p>In a namespace that follows Git, a publication omits the extension only for YAML and properties. A data id beyond
 * 128 characters continues in the label {@code nacos/data-id-rest}.
 *
 * <p>An item without the labels is found by its name and format. The YAML item {@code SHARED.limits} answers to
 * {@code limits.yaml} and {@code limits.yml} in {@code SHARED}, and to {@code SHARED.limits.yaml} in
 * {@code DEFAULT_GROUP}, under which it is listed. The first publication by one of these names sets the labels.
 *
 * <p>A data id without an extension finds such an item only if its format is text. For other formats, set the two
 * labels in the console. You may need that after an import into a change set or by release {@code d517db3}, since
 * neither sets labels.
 *
 * <h2>Publishing</h2>
 * <ul>
 * <li>The format comes from {@code type}, else from the extension, else from the item. {@code desc} becomes the
 *     description.
 * <li>A document that its format does not allow is stored as text, and so is a list in JSON. The label
 *     {@code nacos/type} keeps its type. A malformed document cannot replace one that is not text, since applications
 *     would lose their properties. A JSON list can, as when Sentinel replaces {@code {}} with {@code []}.
 * </ul>
 *
 * <h2>Dubbo's metadata</h2>
 *
 * <p>The grant {@code editor} on {@code items/dubbo:metadata} allows publishing the following as plain text, without
 * review. It does not cover {@code dubbo.properties}.
 * <ul>
 * <li>the applications that serve an interface. Group: {@code mapping}. Data id: the interface.
 * <li>a service definition. Group: any. Data id: {@code interface:version:group:provider:application}, or with
 *     {@code consumer}.
 * <li>an application's interfaces, with {@code metadata-type=remote}. Group: a revision of 32 hexadecimal digits. Data
 *     id: the application.
 * </ul>
 *
 * <h2>Listeners and secrets</h2>
 *
 * <p>The list has the address and md5 of each client that has read or listened to an existing configuration in the last
 * six minutes, at any member that responds. Without the right to read secrets, an md5 is empty unless it is that of a
 * version without secrets. A client without that right is not notified about an item with secrets.
 *
 * <p>A client can publish values marked with {@code {secret}}. A publication with fewer secrets than the item has is
 * rejected, so that reading, editing and publishing does not store them in the clear. Remove a secret in the console.
 *
 * <h2>Gray releases</h2>
 *
 * <p>A publication with {@code betaIps} starts a manual gray (canary) release for those addresses, in place of an
 * earlier beta. The configuration must exist. Publishing the beta's content for all clients promotes it. Unlike in
 * Nacos, publishing other new content ends the beta too.
 *
 * <p>While a gray release that was started in Roster runs, clients cannot publish or remove the item. A step chooses
 * clients by:
 * <ul>
 * <li>addresses, instances, share: the IP address that it reports; by HTTP, that of its connection
 * <li>labels: {@code AppName}, and those in {@code nacos.app.conn.labels}
 * </ul>
 *
 * <h2>Differences from Nacos</h2>
 * <ul>
 * <li>A listener to a name that cannot be published, such as one with {@code *}, is accepted and never called.
 * <li>{@code appName}, {@code config_tags}, {@code use}, {@code effect} and {@code schema} are not kept. A search goes
 *     by data id and group only.
 * <li>Export, import, cloning, deletion by ids and the list of what one address listens to are not served on this port.
 * <li>{@code GET /v1/cs/configs} returns {@code text/plain}; the header {@code Config-Type} has the type. A byte order
 *     mark is dropped.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.nacos.config;

import org.jspecify.annotations.NullMarked;
