/** Feature flags: their list, kill switch and usage. Their definitions are configuration items. */
@NullMarked
package dev.roster.api.flags;

import org.jspecify.annotations.NullMarked;
