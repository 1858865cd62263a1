/** Maps Apollo's names and access keys to items. Has no storage of its own and no transport code. */
@NullMarked
package dev.roster.server.config.apollo;

import org.jspecify.annotations.NullMarked;
