/** Tests of property states. Their application is in a package of its own, so that the starter is a library to it. */
@NullMarked
package dev.roster.spring.effects;

import org.jspecify.annotations.NullMarked;
