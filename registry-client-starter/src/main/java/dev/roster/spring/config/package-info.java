/**
 * Being configured: {@code spring.config.import=roster:}, live refresh that is done whole or not at all, methods that are told of
 * items as they were written, and reports on what became of a version. Settings are {@code roster.config.*}.
 *
 * <p>Offers users {@link dev.roster.spring.config.RosterConfigListener} and {@link dev.roster.spring.config.RosterConfigEvent}, and
 * the {@linkplain dev.roster.spring.config.RosterConfigSource#reports reports} to the Actuator endpoint. A refresh
 * never registers anew; all that this package adds to the registration is the warning about items that it may not read.
 *
 * <p>A denied item costs no other: the client leaves it out of the stream, and tries it again. A version becomes the last
 * good copy only when the application has accepted it, so a start can fall back on the copy when the current version
 * fails its trial, or was rejected by the previous run.
 *
 * <p>This package has the public types, the auto-configurations and the refresh. Its subpackages are internal:
 * {@code startup} and {@code load} bring items into the environment; {@code binding} tries them, and {@code rebind},
 * {@code live} and {@code pool} apply them to beans; {@code usage} finds the states, and {@code report} sends them;
 * {@code listener} calls annotated methods. Loading and applying never depend on the states, which only observe a refresh.
 *
 * <p>A rotation of a referenced secret arrives as the same version with another hash. While the current version is
 * rejected, the one in use is read again after each change of the item, and at a start with the last good copy, so that
 * it has the current secrets.
 *
 * <p>A property is reported as in effect only with evidence for every consumer. The byte code analysis follows calls,
 * not data. The states of libraries come from a short table that {@code PropertyStatesIT} compares with their behavior.
 *
 * <p>Loading, refresh and reports are described in the manual: docs/reference/starter.md and
 * docs/reference/live-properties.md.
 */
@NullMarked
package dev.roster.spring.config;

import org.jspecify.annotations.NullMarked;
