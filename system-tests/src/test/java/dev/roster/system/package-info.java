/**
 * Tests of the whole with real processes; here, what they share.
 *
 * <p>These tests have their own module because they need the packaged jars of several others, and heavy libraries that
 * should stay off the server's test class path. It is built last, and runs two classes at a time.
 *
 * <p>Servers are the distribution with Spring AOT and an AOT cache, assembled once in
 * {@code registry-server/target/unpacked}. All JVMs of the build use the first compiler tier and the serial collector, since they end before more would
 * pay. A test that measures asks for {@code untunedJvm()}.
 *
 * <p>The modules below {@code system-tests} hold applications on each line of Spring Boot, and the class paths of other
 * systems' servers and clients.
 */
@NullMarked
package dev.roster.system;

import org.jspecify.annotations.NullMarked;
