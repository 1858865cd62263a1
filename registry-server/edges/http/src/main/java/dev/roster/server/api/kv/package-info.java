/** Keys over HTTP: single keys, listings, history, transactions and leases. They are watched by {@code api.watch}. */
@NullMarked
package dev.roster.server.api.kv;

import org.jspecify.annotations.NullMarked;
