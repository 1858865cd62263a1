/**
 * Delivery status of configuration: which version each application has fetched and applied, and with which errors.
 *
 * <p>The API layers and gray releases use {@link dev.roster.server.config.delivery.DeliveryReports}; a background job
 * drives {@link dev.roster.server.config.delivery.SharedReports}. No HTTP.
 *
 * <p>Every application reports continually, so replicating each report would cost 5,000 log entries for a release that
 * 5,000 clients apply. Instead the receiving member keeps reports in bounded memory for a few minutes; clients resend
 * what is lost with a member. Only one summary per item and member is replicated, at most once a second and only if it
 * changed, batched into one transaction:
 * <ul>
 * <li>{@code config/delivery/<namespace>/<item>/<member>}: counts by version and a sample of clients, outdated ones
 * first; attached to the member's lease, so it expires with the member
 * <li>{@code config/delivery-states/<namespace>/<item>/<member>}: the property states and registry ids of that summary,
 * written in the same transaction. The summary's own {@code applied} leaves out clients that have not tried their version
 * <li>{@code config/delivery-revisions/<namespace>/<item>/<member>}: the applied revisions of that summary's clients
 * </ul>
 * So every member can serve cluster-wide figures from its own replica, without calling other members. A client that
 * switches members is counted twice until its report to the first one expires.
 *
 * <p>Every reader of an item may report on it. A report counts toward the verdict on a gray release if its sender has the
 * role of an application in the item's namespace, or is a registered instance of a service that it may register.
 *
 * <p>A client's state for an item is the first that one of its properties has: rejected, needs restart, overridden,
 * unknown, loaded, not used, in effect. The first two do not count as applied, and neither does overridden if this
 * version changed the property. A client whose revision is from before the item's last rotation has not applied it
 * either, and its state is unknown at best: released clients know no other state for it.
 *
 * <h2>Compatibility of property states</h2>
 *
 * <p>The instance's registry id travels as the stream's subscriber name, because a label would split the cache of
 * deployed agents. A gray step matches either id, while percentages use the configuration's own. A denied item leaves the
 * instance up, because the status warning would take traffic away in DNS and Consul.
 */
@NullMarked
package dev.roster.server.config.delivery;

import org.jspecify.annotations.NullMarked;
