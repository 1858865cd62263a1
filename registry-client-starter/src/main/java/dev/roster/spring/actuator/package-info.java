/**
 * What an operator sees: health of the connection with Roster, the endpoint {@code roster}, meters, and observations of the
 * client's calls. Each tells what is known and asks nobody.
 *
 * <p>Offers nothing to other packages, and is the only one that knows them all.
 *
 * <p>The health indicator is {@code UNKNOWN} if Roster is unreachable or denies access, the registration is
 * unconfirmed, or the instance is out of service. The details {@code tokenExpiresAt} and {@code tokenWarning} do not
 * change the status.
 *
 * <h2>Fields of the endpoint</h2>
 * <ul>
 * <li>{@code namespace}: the application's namespace
 * <li>{@code servers}: for each address, whether it is in use, its consecutive failures, and until when it is avoided
 * <li>{@code stream}: whether it is connected, to which member, since when and up to which revision, or why not
 * <li>{@code registrations}: service, id, URI, metadata, status and the last failure
 * <li>{@code services}: each discovered service, its number of instances, and its source ({@code server} or
 *     {@code last-good})
 * <li>{@code configuration}: each item's used, current and rejected version, and the states of its properties
 * </ul>
 */
@NullMarked
package dev.roster.spring.actuator;

import org.jspecify.annotations.NullMarked;
