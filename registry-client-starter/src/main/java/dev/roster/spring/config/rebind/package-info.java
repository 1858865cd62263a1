/**
 * Gives {@code @ConfigurationProperties} beans with setters the values that a restart would give them.
 *
 * <p>Binding the running bean cannot do that: it keeps removed properties, and empties a list to refill it. So the
 * starter keeps a copy of each bean from before its first binding. A refresh binds a copy of that copy, the
 * <em>twin</em>, and writes into the running bean only the fields in which the twin differs from the previous one.
 *
 * <p>Building the twin from the bean's definition would need no copies. But it would run constructors and
 * {@code @Bean} methods again, which may open pools or start threads. The price of copies is that a value which such
 * a method has derived from another property needs a restart.
 *
 * <p>Internal to the starter: its classes may change in any release.
 */
@NullMarked
package dev.roster.spring.config.rebind;

import org.jspecify.annotations.NullMarked;
