/** Backup storage in S3 or a compatible service. Credentials are static, or those of a pod; never those of a machine. */
@NullMarked
package dev.roster.server.backup.s3;

import org.jspecify.annotations.NullMarked;
