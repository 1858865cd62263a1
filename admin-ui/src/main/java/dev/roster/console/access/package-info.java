/**
 * Users, for admins, and tokens, for everybody.
 *
 * The secret of a new token passes through the session once, to the page after the redirect. Of services and
 * configuration it knows only the items that instances report as denied.
 */
@NullMarked
package dev.roster.console.access;

import org.jspecify.annotations.NullMarked;
