/**
 * People and programs whom others know: what an identity provider, a cluster of Kubernetes or a directory says of a caller becomes a
 * {@link dev.roster.server.security.ExternalIdentity}. Whoever lets callers in asks for it through
 * {@link dev.roster.server.security.Provider}.
 *
 * <p>Here alone is known how tokens are signed and how a directory is asked, by Nimbus JOSE and Spring Security. What callers send makes a
 * member ask others at most as often as {@link dev.roster.server.identity.SigningKeys} says.
 */
@NullMarked
package dev.roster.server.identity;

import org.jspecify.annotations.NullMarked;
