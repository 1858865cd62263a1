/**
 * Effective configuration: the properties that an application ends up with and their origins, comparisons between two
 * such sets, and search for texts and properties.
 *
 * <p>{@link dev.roster.server.config.effective.EffectiveConfigs} resolves items as the starter does,
 * {@link dev.roster.server.config.effective.ConfigEnvironments} as Spring Cloud Config server does, and
 * {@link dev.roster.server.config.effective.ConfigSearch} searches them. Read-only, at one revision per response. No
 * HTTP.
 */
@NullMarked
package dev.roster.server.config.effective;

import org.jspecify.annotations.NullMarked;
