/** Commands for configuration items. */
@NullMarked
package dev.roster.cli.config;

import org.jspecify.annotations.NullMarked;
