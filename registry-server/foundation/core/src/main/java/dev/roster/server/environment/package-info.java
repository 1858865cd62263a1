/**
 * The record that makes a namespace an environment, and the gate that keeps records and writes in line. It lies below
 * {@code security}, whose grants ask it what is production.
 */
@NullMarked
package dev.roster.server.environment;

import org.jspecify.annotations.NullMarked;
