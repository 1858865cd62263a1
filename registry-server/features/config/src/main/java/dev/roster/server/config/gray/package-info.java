/**
 * Gray (canary) releases: a new version of an item goes to some clients first, then to more in steps, and is rolled
 * back automatically when applications report errors or become unhealthy.
 *
 * <p>The API layers use {@link dev.roster.server.config.gray.GrayReleases}; code that reads for a client uses
 * {@link dev.roster.server.config.gray.GrayView} and {@link dev.roster.server.config.gray.GrayChanges}; a background
 * job drives {@link dev.roster.server.config.gray.GrayDriver}. No HTTP; the clock is injected.
 *
 * <p>The document is an ordinary version of the item, so the version number, and with it the ETag, identifies what a
 * client has. The version is staged, not current. Which clients get it is a function of the gray release and the
 * client, identical on every member. The whole state is in one key, so a step survives the member that made it:
 * <ul>
 * <li>{@code config/gray/<namespace>/<item>}: the running gray release; while it exists the item accepts no other
 * change
 * <li>{@code config/gray-ended/<namespace>/<item>/<version, 16 hexadecimal digits>}: one that has ended
 * </ul>
 * Values are records of {@link dev.roster.server.store.ValueWriter}, version 1, or 2 with an
 * {@link dev.roster.server.config.gray.Audience}.
 *
 * <p>Limits: see {@link dev.roster.server.config.gray.GrayRelease.GrayPlan},
 * {@link dev.roster.server.config.gray.GrayStep} and {@link dev.roster.server.config.gray.GrayClient};
 * {@link dev.roster.server.config.gray.GrayReleases#KEPT} ended releases per item,
 * {@link dev.roster.server.config.gray.GrayRelease#MAX_EVENTS} events per release.
 *
 * <p>A client's health in the registry is that of the service and instance in its report, in the same namespace;
 * without those, that of its application and client name. Automatic actions are audited as {@code (automatic)}.
 */
@NullMarked
package dev.roster.server.config.gray;

import org.jspecify.annotations.NullMarked;
