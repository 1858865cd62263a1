/**
 * Scheduled backups: written to a storage, verified by a test restore, and deleted by a retention policy.
 *
 * <p>{@link dev.roster.server.backup.schedule.Archive} has all storage operations, for both the server and the CLI.
 * {@link dev.roster.server.backup.schedule.BackupScheduler} decides when and on which member a backup runs. Nothing
 * here writes to the store.
 *
 * <p>A failed backup is retried after 10 seconds, backing off to 10 minutes. Attempts and deletions are audited as
 * {@code (backups)}.
 *
 * <h2>Design</h2>
 *
 * <p>The leader takes the backups. One is due when a time of the schedule has passed since the newest verified backup
 * of this cluster, or when there is none. So missed times are made up for by one backup. Before it begins, the leader
 * lists the storage and asks the other members what they have done or are doing. Followers keep a copy of the leader's
 * report in memory.
 *
 * <p>Names carry the state. {@code roster-<time>-<cluster>-r<revision>.backup} is the unchanged backup file. Beside it,
 * {@code ….sha256} says that it was verified, in the form of {@code sha256sum}, and {@code ….damaged} that it has
 * failed a later check. One listing shows the whole state. Retention touches only names of this form with the id of its
 * own cluster, and only after a new backup has been verified. It orders by revision, which no wrong clock can upset.
 *
 * <p>Verifying is restoring. The file is read back from the storage, compared with the SHA-256 of what was sent, and
 * loaded into a scratch store by the loader of a real restoration. What that store then shows is compared with what the
 * live store showed at that revision: every key, value, revision and lease. Each run also verifies the older backup
 * whose last check is longest ago.
 *
 * <p>The scratch store has a sixteenth of the heap. A larger state is restored and compared in portions. Keys depend on
 * nothing but their leases, which every portion has, and the reader checks order, counts and seal over the whole file.
 *
 * <p>S3 is four requests of the JDK's HTTP client, signed by the signer of the AWS SDK. The credentials of a pod come
 * from the SDK's providers for IRSA and Pod Identity, with its STS client on {@code HttpURLConnection} (4.5 MB in all).
 * The SDK's default chains are not used: they end at the instance metadata service, which hands out the role of the
 * node.
 *
 * <p>Rejected alternatives:
 * <ul>
 * <li>The last run as a key in the store. It would be a new stored form, and come back with every restored backup.
 * <li>A child process for the scratch store. It shares the memory limit of the container, where the kernel would end
 *     the member with it.
 * <li>A whole second copy in the member. The heap has room for one, but that room is promised to snapshots and
 *     restorations.
 * <li>A client library. That of the AWS SDK weighs 9 MB without its HTTP clients, MinIO's 20 MB with what it needs.
 * </ul>
 *
 * <p>A leader that is cut off in the midst of a backup finishes it, so that this time may get two. A restored cluster
 * has a new id: it never deletes the backups that it came from, and {@code backups fetch} asks which cluster is meant
 * when there are several.
 */
@NullMarked
package dev.roster.server.backup.schedule;

import org.jspecify.annotations.NullMarked;
