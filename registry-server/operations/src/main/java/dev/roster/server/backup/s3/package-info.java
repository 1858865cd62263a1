/** Backup storage in S3 or a compatible service. Uses only the credentials that it is given; it discovers none. */
@NullMarked
package dev.roster.server.backup.s3;

import org.jspecify.annotations.NullMarked;
