/**
 * Promotes properties and items from one environment to another by creating a change set there.
 *
 * <p>The API layer uses {@link dev.roster.server.config.promotion.Promotions} and
 * {@link dev.roster.server.config.specific.SpecificProperties}. Secrets stay ciphertext while documents are edited;
 * only {@link dev.roster.server.config.promotion.SecretTransfer} sees plaintext.
 */
@NullMarked
package dev.roster.server.config.promotion;

import org.jspecify.annotations.NullMarked;
