/**
 * Change sets: configuration changes that are drafted, compared, reviewed and published together, immediately or on a
 * schedule.
 *
 * <p>The API layers use {@link dev.roster.server.config.changeset.ChangeSets}; a background job drives
 * {@link dev.roster.server.config.changeset.ScheduledPublications}. Depends on how configuration is published, not on
 * how it is stored. No HTTP; the clock is injected.
 *
 * <p>Keys; numbers are 16 hexadecimal digits:
 * <ul>
 * <li>{@code config/changeset/<namespace>/<id>}: a change set without the content of its drafts
 * <li>{@code config/changeset-open/<namespace>/<id>}: there while the change set is neither published nor abandoned
 * <li>{@code config/changeset-authors/<namespace>/<id>}: the users whose drafts were replaced or removed
 * <li>{@code config/changeset-repair/<namespace>/<id>/<item>}: when an undo saved a merged draft, in milliseconds since 1970
 * <li>{@code config/changeset-last/<namespace>}: the highest id assigned
 * <li>{@code config/changeset-due/<seconds since 1970>/<namespace>/<id>}: when a change set is to be published
 * <li>{@code config/draft/<namespace>/<id>/<item>}: the document of a draft that publishes one
 * </ul>
 * Every update writes the change set's main key under a compare, so authors cannot overwrite each other and exactly
 * what was approved is published.
 *
 * <p>Limits per namespace: {@link dev.roster.server.config.changeset.ChangeSets#MAX_OPEN} open change sets,
 * {@link dev.roster.server.config.changeset.ChangeSets#KEPT} in all. For drafts see
 * {@link dev.roster.server.config.ChangePlan}.
 */
@NullMarked
package dev.roster.server.config.changeset;

import org.jspecify.annotations.NullMarked;
