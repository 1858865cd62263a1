package dev.roster.api.config;

/**
 * A warning about content that Spring applications interpret unexpectedly. It does not prevent publishing.
 *
 * @param line where it is, from 1
 * @param column column within the line, from 1
 * @param problem what is surprising
 * @param expected how to write it so that it has its apparent meaning
 */
public record ConfigHint(int line, int column, String problem, String expected) {}
