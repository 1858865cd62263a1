/** Commands for services. */
@NullMarked
package dev.roster.cli.service;

import org.jspecify.annotations.NullMarked;
