/** Items as Apollo's clients name them, and their access keys. It stores nothing of its own and knows no transport. */
@NullMarked
package dev.roster.server.config.apollo;

import org.jspecify.annotations.NullMarked;
