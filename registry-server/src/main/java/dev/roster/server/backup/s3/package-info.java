/** A bucket of S3, or of anything that speaks its protocol, as a storage. Credentials are those that it is given: it looks for none. */
@NullMarked
package dev.roster.server.backup.s3;

import org.jspecify.annotations.NullMarked;
