/** People who sign in through a real Keycloak and a real OpenLDAP: their identity, their daily work, and their leaving. */
package dev.roster.system.sso;
