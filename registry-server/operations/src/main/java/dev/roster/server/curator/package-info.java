/**
 * Mirrors the services that ZooKeeper clients announce through Curator's discovery or Dubbo into the registry.
 *
 * <p>The leader copies each znode {@code /services/<service>/<id>} as follows:
 * <ul>
 * <li>the last two parts of the path: service and id
 * <li>{@code address}, {@code port}: host and port
 * <li>{@code sslPort}: the port of a secure instance; {@code port} becomes the named port {@code plain}
 * <li>{@code payload.metadata}: metadata; {@code zone} and {@code version} also fill the fields of those names
 * <li>{@code enabled: false}, or an {@code instance_status} other than {@code UP} in the metadata: status
 *     {@code out_of_service}
 * </ul>
 *
 * <p>Dubbo's {@code /dubbo/<interface>/providers/<url>} is copied too, as an instance of the service
 * {@code <interface>}, whatever its group and version. The URL's parameters become metadata; tokens, passwords and
 * access keys are masked. A {@code weight} of 100 becomes 1.
 *
 * <p>A configured root includes any chroot, and an empty list disables copying. A znode older than the setting appears
 * after its next write. The copy is a persistent instance that ends with its znode, and returns if it is deregistered.
 * The znode's ACL does not hide it, and ZooKeeper clients do not see operators' overrides.
 *
 * <p>The logger {@code dev.roster.server.mirror} names skipped znodes at DEBUG. They are counted by cause:
 * <ul>
 * <li>{@code forbidden}: The writer had no right to register the service.
 * <li>{@code invalid}: The data is not Curator's JSON, or is larger than 64 KiB.
 * <li>{@code refused}: Another instance has the id, a quota is reached, or the write failed. It is tried again.
 * </ul>
 */
@NullMarked
package dev.roster.server.curator;

import org.jspecify.annotations.NullMarked;
