/** The clients of Vault, OpenBao and AWS. They use the JDK's HTTP client, so that one place bounds every response. */
@NullMarked
package dev.roster.server.secretstore;

import org.jspecify.annotations.NullMarked;
