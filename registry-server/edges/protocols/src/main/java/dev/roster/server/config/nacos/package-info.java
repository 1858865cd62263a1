/**
 * Reads and publishes items by Nacos group and data id. Has no store keys of its own and no transport code.
 * {@link dev.roster.server.config.transfer.NacosName} maps the names, for imports too.
 */
@NullMarked
package dev.roster.server.config.nacos;

import org.jspecify.annotations.NullMarked;
