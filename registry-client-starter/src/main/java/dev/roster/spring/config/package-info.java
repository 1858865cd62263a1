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
 */
@NullMarked
package dev.roster.spring.config;

import org.jspecify.annotations.NullMarked;
