/**
 * External identities: what an identity provider, a Kubernetes cluster or a directory asserts about a caller becomes an
 * {@link dev.roster.server.security.ExternalIdentity}, through {@link dev.roster.server.security.Provider}.
 *
 * <p>Only this package knows token signatures and LDAP, through Nimbus JOSE and Spring Security. Callers can trigger
 * key fetches only as often as {@link dev.roster.server.identity.SigningKeys} allows.
 */
@NullMarked
package dev.roster.server.identity;

import org.jspecify.annotations.NullMarked;
