/** Ordinary applications with the starter and its default settings, judged by what the API and the console say. */
@NullMarked
package dev.roster.system.starter;

import org.jspecify.annotations.NullMarked;
