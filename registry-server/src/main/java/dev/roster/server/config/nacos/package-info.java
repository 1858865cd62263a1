/**
 * Items as Nacos names them, by group and data id: reading and publishing. It has no keys of its own and knows no
 * transport. {@link dev.roster.server.config.transfer.NacosName} maps the names, for imports too.
 */
@NullMarked
package dev.roster.server.config.nacos;

import org.jspecify.annotations.NullMarked;
