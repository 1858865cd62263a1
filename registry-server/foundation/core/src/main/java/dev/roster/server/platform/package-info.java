/** Small additions to the JDK that several features share. */
@NullMarked
package dev.roster.server.platform;

import org.jspecify.annotations.NullMarked;
