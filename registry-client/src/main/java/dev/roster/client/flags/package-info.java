/**
 * Reads and evaluates feature flags in <a href="https://flagd.dev/reference/flag-definitions/">flagd's format</a>. The
 * server, the starter and the console share this code, so they agree on every context. Applications should use
 * OpenFeature's API instead.
 *
 * <p>flagd's Java evaluator is not used: it would add Jackson 2, Gson and a schema validator to each application, and
 * it does not bound the work of a rule, which a server must. {@code FeatureFlagsIT} compares the two.
 */
@NullMarked
package dev.roster.client.flags;

import org.jspecify.annotations.NullMarked;
