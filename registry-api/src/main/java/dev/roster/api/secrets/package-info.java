/** External secret stores, and the references to their secrets in configuration. */
@NullMarked
package dev.roster.api.secrets;

import org.jspecify.annotations.NullMarked;
