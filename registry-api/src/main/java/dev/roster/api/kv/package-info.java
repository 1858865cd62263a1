/**
 * Keys with values, both of any bytes: the same that clients of etcd v3 see. {@link dev.roster.api.kv.KeyText} says how keys are
 * spelled, and {@link dev.roster.api.kv.ValueText} how values are.
 */
@NullMarked
package dev.roster.api.kv;

import org.jspecify.annotations.NullMarked;
