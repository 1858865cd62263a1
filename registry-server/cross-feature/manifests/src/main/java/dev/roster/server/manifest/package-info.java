/**
 * Applies and exports manifests, the YAML files of {@code bin/roster apply}.
 *
 * <p>The server reads the files, because only it can validate all of them before the first write: it knows the allowed
 * Git URLs, the stored credentials and the caller's rights. Objects are written one by one through their features, with
 * the usual access checks and audit entries. An interrupted run is completed by repeating it.
 *
 * <p>Declared and stored objects are compared in their exported form, so applying an export changes nothing. A new kind
 * of object needs a {@code Section} and a {@code SectionMapper}.
 */
@NullMarked
package dev.roster.server.manifest;

import org.jspecify.annotations.NullMarked;
