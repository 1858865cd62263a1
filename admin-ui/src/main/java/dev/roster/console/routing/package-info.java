/** The Traffic tab of an application, and the forms that edit routing rules and start rollouts. */
@NullMarked
package dev.roster.console.routing;

import org.jspecify.annotations.NullMarked;
