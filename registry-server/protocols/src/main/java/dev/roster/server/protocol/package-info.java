/**
 * What the foreign protocols share. Each has a subpackage and runs every call through its
 * {@link dev.roster.server.protocol.CallPipeline}. This package knows no message, feature or transport.
 */
@NullMarked
package dev.roster.server.protocol;

import org.jspecify.annotations.NullMarked;
