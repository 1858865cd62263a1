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
 * </ul>
 * Values are records of {@link dev.roster.server.store.ValueWriter}, version 1.
 */
@NullMarked
package dev.roster.server.config.secret;

import org.jspecify.annotations.NullMarked;
