/** Rules that server, starter and command line share. Not for applications: any release may change them. */
@NullMarked
package dev.roster.internal;

import org.jspecify.annotations.NullMarked;
