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
 * {@code startup} and {@code load} bring items into the environment, {@code binding} tries them, {@code live} and
 * {@code pool} bring them into beans, {@code usage} finds the states, {@code report} sends them, and {@code listener}
 * calls annotated methods.
 *
 * <h2>Loading</h2>
 *
 * <p>Property sources are named {@code roster:<namespace>/<item>}. {@code roster:<namespace>/} imports the
 * application's items from another namespace. Without an active profile, the profile is {@code default}. Properties are
 * UTF-8. JSON is read as YAML, so an empty list, an empty object and null replace earlier values. TOML, XML and text
 * contribute no properties. A listener that is slower than the changes gets only the newest version.
 *
 * <h2>Refresh</h2>
 *
 * <p>A refresh runs on its own thread once the application is ready, and also on {@code POST /actuator/refresh}. It
 * never changes the registration.
 * <ol>
 * <li>The property sources of changed items are replaced; {@code /actuator/refresh} loads all others too. The
 *     application's own environment post-processors and Jasypt see the new ones.
 * <li>The properties that have another value now are found, including those that refer to a changed one by a
 *     placeholder.
 * <li>What the next start would bind is bound and validated on trial, before any bean changes:
 *     {@code @ConfigurationProperties} (also records and Kotlin data classes), logging levels, {@code @Value} and
 *     {@code @Scheduled}. Expressions ({@code #{…}}) are not evaluated.
 * <li>{@code EnvironmentChangeEvent} is published with their names. {@code @ConfigurationProperties} with setters are
 *     rebound, in the same object, if one of their properties has changed, or one that their init method or
 *     {@code @Value} uses. Logging levels follow, also back to the default and by group.
 * <li>If anything changed, beans in {@code @RefreshScope} are recreated, at once.
 * </ol>
 *
 * <p>A rejected version is skipped until there is another one, or another item may have solved its problem. Changes to
 * other items are still applied. If a bean also
 * fails with its old values, an error is logged and the application needs a restart, which tries the version again.
 *
 * <p>A rotation of a referenced secret arrives as the same version with another hash. If it is rejected, it is retried,
 * and never recorded for the next start. While the current version is rejected, the one in use is read again after each
 * change of the item, and at a start with the last good copy, so that it has the current secrets. A published password is
 * not retried, since failed logins with a mistyped one could lock the account.
 *
 * <h2>Records and value annotations</h2>
 *
 * <p>{@code RefreshableProperties} holders switch before listeners receive {@code RosterConfigEvent.Applied}. A
 * singleton that calls {@code get()} while it is created is reported as needing a restart. With Roster disabled, a
 * holder keeps its initial values.
 *
 * <p>A {@code @Value} is injected again only if one of its placeholders names a changed property. Defaults, nested
 * placeholders, expressions and conversion work as at startup. A setter that throws rejects the version. A bean with
 * init or {@code @Bean} methods is updated, but its state is unknown, since those methods ran with the old value.
 *
 * <h2>Hikari pools</h2>
 * <ul>
 * <li>A value that Hikari would not start with, such as {@code maximum-pool-size: 0}, rejects the version.
 * <li>A value that Hikari corrects, such as a {@code max-lifetime} under 30 seconds, is corrected in the same way and
 *     reported as not used.
 * <li>A removed size or timeout returns to its default. A setting that your code overrides after binding is left alone.
 * <li>A pool with a value that only your own converters can read is left alone until the next start.
 * </ul>
 *
 * <p>If the trial login fails with both old and new credentials because the database is unreachable, new connections
 * use the new ones, and their state is unknown. If the URL now names another database, the credentials wait for the
 * next start.
 *
 * <h2>Property states</h2>
 *
 * <p>The worst state among a property's consumers counts, including those that use it through a placeholder. A list is
 * one property. A value that returns to its initial one is in effect again. A property is in effect only with evidence
 * for every consumer. Libraries go by a short table that {@code PropertyStatesIT} compares with their behavior.
 *
 * <p>To find copies, the starter reads the byte code in the application's own packages. It follows calls, not data: a
 * constructor that only logs a value counts as a copy, and a method that reads it and writes any field makes it
 * unknown. It does not see copies made by reflection or in a library, nor a record that is fetched with {@code getBean}
 * beside its holder. In a native image these properties are unknown. The empty property source
 * {@code rosterPropertyReads} notes which names are read from the environment. An application with a
 * {@code ContextRefresher} of its own, or with refresh switched off, reports no states; nor does a server of 0.1.0 take
 * any.
 *
 * <p>Forecasts cover what the items set, all log levels, and the names that the application declares or has read; a new
 * map entry has none. They assume a valid value, and are off if {@code roster.config.metadata.enabled} or
 * {@code roster.config.reports.enabled} is false.
 *
 * <h2>Starting with a rejected version</h2>
 *
 * <p>A version becomes the last good copy when the application has started with it or a refresh has accepted it. One
 * that another {@code ContextRefresher} applied must pass the trial binding. If the current version
 * <ul>
 * <li>was rejected by the previous run: it is left out, and tried again by a refresh when the application is ready.
 *     This holds until an item, the profiles or the class path change, or the property at fault is overridden. The file
 *     {@code ….json.rejected} beside the copy records it, and may be deleted. If the start with the copy fails, the
 *     next one tries the current version. A login that the database denied is not recorded
 * <li>does not parse, or has secrets that the token may not read: it is left out
 * <li>differs from the copy: it is bound on trial, as in a refresh. The conditions of beans have seen it by then; if it
 *     changes one, restart once more
 * </ul>
 *
 * <h2>Denied items and reports</h2>
 *
 * <p>A denied item affects neither other items nor discovery. The instance stays up and lists it in the metadata entry
 * {@code roster.config.denied}, which raises the service's warning {@code config-access}; the console then offers
 * admins the grant. Denied items are omitted from reports and from {@code /actuator/roster}.
 *
 * <p>A report is sent within a second of a change, every minute, and when health changes, which is checked every 10 s.
 * It covers at most 100 items of a namespace, and masks the value of a rejected property. If the instance's registry id
 * is known only at run time, as with {@code server.port=0}, it starts with the stable version and then refreshes to a
 * gray one. Members of 0.1.0 do not select by that id.
 */
@NullMarked
package dev.roster.spring.config;

import org.jspecify.annotations.NullMarked;
