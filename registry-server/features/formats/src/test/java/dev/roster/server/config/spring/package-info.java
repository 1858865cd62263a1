/** Tests of what Spring Boot says here, beside Spring Boot itself. */
@NullMarked
package dev.roster.server.config.spring;

import org.jspecify.annotations.NullMarked;
