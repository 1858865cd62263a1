/**
 * Secrets in documents: envelope encryption of values, with a data key per namespace that is wrapped by a master key.
 *
 * <p>{@link dev.roster.server.config.secret.SecretVault} encrypts and decrypts marked values; master key providers
 * implement {@link dev.roster.server.config.secret.KeyWrapping}. Depends on document formats, not on items or versions.
 *
 * <p>An author prefixes a value with {@code {secret}}. It is stored as {@code {cipher}rs1.} followed by, in base64url,
 * the data key id (8 bytes), a nonce (12 bytes) and the AES-256-GCM output for the value, padded to a multiple of 32
 * bytes. It is bound to namespace, item and property path, and does not decrypt elsewhere.
 *
 * <p>Keys:
 * <ul>
 * <li>{@code config/secret-key/<namespace>/<id, 16 hexadecimal digits>}: a data key, wrapped; never in the clear
 * <li>{@code config/secret-current/<namespace>}: the id of the current data key. Every write of a secret compares this
 * key, so nothing is encrypted with an old key after a rotation
 * <li>{@code config/secret-rotation/<namespace>}: the progress of re-encryption with the current key
 * <li>{@code config/references/<namespace>/<item>}: the values of references to secret stores, see package {@code reference}
 * <li>{@code config/marked/<namespace>/<item>}: values that the item had in plain text before they became secrets
 * </ul>
 * Values are records of {@link dev.roster.server.store.ValueWriter}, version 1.
 *
 * <p>In YAML the marker may begin a block scalar, but not a value with an anchor or tag. {@code ${secret}} is a
 * placeholder, not a marker. Content hashes cover the encrypted form. ETags of documents with secrets end in
 * {@code -masked}, {@code -cipher} or {@code -plain}, and {@code If-Match} accepts each. Syntax errors in a document
 * with a marker give the position, but quote no text.
 *
 * <h2>Design</h2>
 *
 * <p>Encryption needs no setup, because a feature that first requires a key management service goes unused. By default
 * a single member creates a master key file, and a cluster derives its key from the join token by HKDF-SHA256. A
 * cluster with neither a token nor a configured key rejects secrets. This protects backups, snapshots and the log, but
 * not against a holder of the join token or of a single member's whole data directory.
 *
 * <p>Features pass documents around encrypted, so an edge that forgets to decrypt leaks nothing. Reading secrets is a
 * right apart from roles; admins can grant it to themselves, which is audited. The marker is in the text so that diffs
 * and reviews show it. The whole scalar is replaced, with its quotes. A marker elsewhere than at the start of a value
 * is rejected, since it would silently stay unencrypted. A re-encrypted version keeps its number, hash and revision,
 * and watchers are not notified.
 *
 * <p>These alternatives were rejected:
 * <ul>
 * <li>Encrypting everything would make search, comparison and review need the right to read secrets.
 * <li>With client-side encryption the server could not rotate keys, and every author would need the key.
 * <li>Deterministic ciphertext would let an author test guesses.
 * <li>A master key in the store would be in every backup.
 * </ul>
 */
@NullMarked
package dev.roster.server.config.secret;

import org.jspecify.annotations.NullMarked;
