/** The OpenFeature provider. Nothing here is loaded unless the application has OpenFeature's SDK. */
@NullMarked
package dev.roster.spring.flags;

import org.jspecify.annotations.NullMarked;
