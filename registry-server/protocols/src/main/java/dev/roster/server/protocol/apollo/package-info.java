/**
 * The meta service and the config service of Apollo 2, and the open API of its portal.
 *
 * <h2>Client requests</h2>
 * <ul>
 * <li>{@code /services/config}: the addresses of the members, without credentials
 * <li>{@code /configs/{appId}/{cluster}/{namespace}}: all keys and values; 304 for the present {@code releaseKey}, 404
 *     if there is no item
 * <li>{@code /configfiles/…}, {@code /configfiles/json/…}, {@code /configfiles/raw/…}: the same as properties, as JSON,
 *     or as the file
 * <li>{@code /notifications/v2}: which of up to 200 namespaces have changed; 304 after at most 60 s
 * </ul>
 *
 * <p>Every read sees all acknowledged changes. Without a leader the response is 503, and clients keep what they have.
 * Responses are never incremental, and the first version of {@code /notifications} is not served.
 *
 * <h2>Names</h2>
 *
 * <p>A namespace with an extension gets the whole document. Any other gets its item's properties, also from JSON, TOML
 * or the first YAML document. The exact spelling of a name wins, then lower case.
 *
 * <p>An item is public only with the label {@code apollo/public=true}. The labels {@code apollo/app},
 * {@code apollo/cluster} and {@code apollo/namespace} are optional, and keep an item from being found under another
 * name. For example, {@code apollo/app=orders} hides {@code orders-east} from an application of that name. An import
 * sets all four on the items that it creates or changes. Unless it makes a change set, it also adds those that an
 * unchanged item lacks.
 *
 * <h2>Access keys</h2>
 *
 * <p>A value without {@code {secret}} is ignored. A key without a token has the anonymous role. Without the item,
 * signatures are ignored. A client gets 403 if its token may not read the item or its secrets. A member rejects a wrong
 * signature without asking the leader, so it may briefly reject a new key.
 *
 * <h2>Open API</h2>
 * <ul>
 * <li>Unpublished edits are a change set with the title {@code Apollo open API: <item>}. Each edit is validated like
 *     any other draft.
 * <li>Rollbacks are denied where review is required.
 * <li>The first key creates a namespace. Applications and clusters need not be created.
 * <li>The author is the token's user, whichever operator the request names. Authors and times of a key are those of the
 *     whole document.
 * <li>Secrets are returned encrypted and can be sent back unchanged. A new value for a secret property is a secret too.
 * <li>A rollback also resets the keys that the next edit starts from; Apollo would keep them as unpublished changes.
 * <li>Calls for applications, clusters, gray branches, instances and users are not served.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.apollo;

import org.jspecify.annotations.NullMarked;
