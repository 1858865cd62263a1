/** What commands that publish share: review, and waiting for the running instances. */
@NullMarked
package dev.roster.cli.publish;

import org.jspecify.annotations.NullMarked;
