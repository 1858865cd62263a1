/** Federation over HTTP: the state of links, and the changes that other data centers request. */
@NullMarked
package dev.roster.server.api.federation;

import org.jspecify.annotations.NullMarked;
