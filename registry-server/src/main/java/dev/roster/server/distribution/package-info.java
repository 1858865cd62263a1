/**
 * The server as it is shipped: a folder with the unpacked jar, its JVM options and an AOT cache. The launcher, the
 * packages, the image, the benchmarks and the tests all create it with {@link dev.roster.server.distribution.Assembly},
 * and start it with
 *
 * <pre>java &#64;HOME/jvm.options -XX:Flags=HOME/jvm.flags -jar HOME/JAR</pre>
 *
 * <p>Those options are safe on every machine. {@link dev.roster.server.distribution.JvmTuning} adds the others at the
 * start. All of it is Java, because the image has no shell.
 */
@NullMarked
package dev.roster.server.distribution;

import org.jspecify.annotations.NullMarked;
