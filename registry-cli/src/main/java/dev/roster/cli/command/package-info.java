/** What all commands share: parsing, output and exit codes. */
@NullMarked
package dev.roster.cli.command;

import org.jspecify.annotations.NullMarked;
