package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * How the command line can sign in, besides with a password or token.
 *
 * @param oidc null if no client is configured for it
 */
public record SignInOptions(@Nullable OidcClient oidc) {}
